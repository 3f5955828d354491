set -e
docker pull nginx:1.27-alpine
docker tag nginx:1.27-alpine localhost:5000/site:1.0
docker push localhost:5000/site:1.0
