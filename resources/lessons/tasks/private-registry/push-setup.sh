set -e
work=$(mktemp -d)
printf '%s\n' 'FROM nginx:1.27-alpine' 'RUN echo invoices 2.0 > /usr/share/nginx/html/index.html' > "$work/Dockerfile"
docker build -t invoices:2.0 "$work"
docker inspect invoices:2.0 | jq -r '.[0].Id' > /opt/orrery/image-id
rm -r "$work"
