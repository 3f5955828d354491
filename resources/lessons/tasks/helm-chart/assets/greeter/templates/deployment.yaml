apiVersion: apps/v1
kind: Deployment
metadata:
  name: greeter
spec:
  replicas: 1
  selector:
    matchLabels:
      app: greeter
  template:
    metadata:
      labels:
        app: greeter
    spec:
      containers:
        - name: web
          image: nginx:1.27-alpine
          command:
            - sh
            - -c
            - echo "$MESSAGE" > /usr/share/nginx/html/index.html && exec nginx -g 'daemon off;'
          envFrom:
            - configMapRef:
                name: greeter
