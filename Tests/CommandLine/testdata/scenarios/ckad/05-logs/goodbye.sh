while [ ! -e /tmp/closed ]; do sleep 1; done
echo "The shop is closed. You saved $(wc -l < /root/sales.log) line(s)."
