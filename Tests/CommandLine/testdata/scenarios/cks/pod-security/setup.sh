kubectl create namespace clinic
