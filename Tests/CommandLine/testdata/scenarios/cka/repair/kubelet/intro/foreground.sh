clear
frames='|/-\'
i=0
while [ ! -f /tmp/setup-finished ]; do
  printf '\r[%s] Preparing the cluster...' "${frames:i++%${#frames}:1}"
  sleep 0.5
done
clear
echo -e "\033[1;32mReady.\033[0m Press START."
