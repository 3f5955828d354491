docker pull nginx:1.27-alpine
docker tag nginx:1.27-alpine site:1.0
