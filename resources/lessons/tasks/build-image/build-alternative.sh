cd /root/site
podman build --tag site:1.0 .
