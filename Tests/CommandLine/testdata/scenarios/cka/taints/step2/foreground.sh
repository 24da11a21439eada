while [ ! -f /tmp/.step2 ]; do sleep 1; done; echo "Ready for step 2"
