install -d -m 755 /opt/notices
echo "The lift is out of order." > /opt/notices/index.html
