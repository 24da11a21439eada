# Sends a hundred requests to the Service and counts the pods that answer.
for i in $(seq 100); do curl -s -m 1 10.96.0.50 || break; done > /tmp/answers
sort /tmp/answers | uniq -c | awk '{print $2, $1}'
mode=$(curl -s 127.0.0.1:10249/proxyMode || echo no kube-proxy)
echo "answers with $mode: $(grep -c . /tmp/answers)"
