set -e
cd /root/site
# Only the named files enter the layer.
cat > Dockerfile <<'EOF'
FROM nginx:1.27-alpine
COPY index.html style.css /usr/share/nginx/html/
EOF
docker build -t site:1.0 .
