kubectl create ns library
kubectl -n library create deploy catalog --image=nginx:1.27

cat << EOF | kubectl create -f -
apiVersion: v1
kind: Service
metadata:
  name: catalog
  namespace: library
spec:
  selector:
    app: catalogue
  ports:
  - port: 80
    targetPort: 8080
EOF
