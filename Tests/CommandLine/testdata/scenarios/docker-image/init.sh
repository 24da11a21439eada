mkdir -p ~/site && cd ~/site
echo '<h1>Open on Sundays</h1>' > index.html
