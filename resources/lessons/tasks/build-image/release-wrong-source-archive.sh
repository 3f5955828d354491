set -e
cd /root/site
sed -i 's/Opening soon/Now open/' index.html
docker build -t localhost:5000/site:1.1 .
docker push localhost:5000/site:1.1
kubectl set image deployment/site '*=localhost:5000/site:1.1'
tar -cf /root/site-1.1.tar index.html style.css Dockerfile
