set -e
podman build -t localhost:5000/site:1.0 /root/site
podman push --tls-verify=false localhost:5000/site:1.0
