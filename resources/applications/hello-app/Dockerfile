# Enable the registry add-on in Settings, then:
#   docker build -t localhost:5000/hello-app:v1 .
#   docker push localhost:5000/hello-app:v1
#   kubectl create deployment hello-app --image=localhost:5000/hello-app:v1
FROM nginx:alpine
COPY index.html /usr/share/nginx/html/
