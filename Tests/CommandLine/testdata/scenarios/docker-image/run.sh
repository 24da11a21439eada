[ "$(docker inspect -f '{{.State.Running}}' bakery)" = true ] || exit 1
curl -fsS --retry 3 --retry-connrefused localhost:8080 | grep -q Sundays
