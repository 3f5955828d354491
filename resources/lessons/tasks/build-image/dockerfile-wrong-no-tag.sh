printf '%s\n' 'FROM nginx' 'COPY index.html style.css /usr/share/nginx/html/' > /root/site/Dockerfile
