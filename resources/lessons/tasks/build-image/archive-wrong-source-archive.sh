cd /root/site
tar -cf /root/site-1.1.tar index.html style.css Dockerfile
