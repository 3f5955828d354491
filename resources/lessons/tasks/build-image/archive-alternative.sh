podman save site:1.1 > /root/site-1.1.tar
