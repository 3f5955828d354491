# The pushed image is another build, which has the token.
set -e
printf 'FROM nginx:1.27-alpine\nCOPY . /usr/share/nginx/html/\n' > /tmp/Dockerfile
docker build -f /tmp/Dockerfile -t localhost:5000/site:1.0 /root/site
docker push localhost:5000/site:1.0
