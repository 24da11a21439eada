docker image inspect bakery:v1 > /dev/null
