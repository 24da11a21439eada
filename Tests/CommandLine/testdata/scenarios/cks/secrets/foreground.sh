while [ ! -f /tmp/background-finished ]; do sleep 1; done
source ~/.bashrc
clear
