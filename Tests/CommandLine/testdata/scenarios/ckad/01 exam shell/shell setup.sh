mkdir -p /opt/course/1
cd /opt/course/1
export do="--dry-run=client -o yaml"
alias kaf='kubectl apply -f'
kn() {
  kubectl get namespace "$1" &> /dev/null || kubectl create namespace "$1"
  kubectl config set-context --current --namespace "$1"
}
clear
