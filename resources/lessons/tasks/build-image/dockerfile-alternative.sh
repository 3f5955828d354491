cd /root/site
printf '%s\n' .env Dockerfile .dockerignore > .dockerignore
printf '%s\n' 'FROM docker.io/library/nginx:1.27-alpine' 'WORKDIR /usr/share/nginx/html' 'COPY . .' > Dockerfile
