# Sends 30 requests to the shop, and counts the answers of each pod.
sh visit.sh $(for i in $(seq 30); do echo http://shop.example; done) |
  grep Hostname | sort | uniq -c | awk '{print $2, $3, "answered", $1}'
