set -e
cd /root/site
printf '%s\n' 'FROM nginx:1.27-alpine' 'COPY . /usr/share/nginx/html/' 'RUN rm /usr/share/nginx/html/.env' > Dockerfile
docker build -t site:1.0 .
