kubectl create deployment kiosk --image=nginx:alpine --port=80
