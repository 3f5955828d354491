printf '%s\n' 'FROM nginx:1.27-alpine' 'COPY index.html style.css /app/' > /root/site/Dockerfile
