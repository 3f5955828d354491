# The Dockerfile names its files, so .env enters no layer.
docker build -t site:1.0 /root/site
