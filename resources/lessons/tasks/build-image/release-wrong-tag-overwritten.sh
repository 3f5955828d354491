set -e
cd /root/site
sed -i 's/Opening soon/Now open/' index.html
docker build -t localhost:5000/site:1.0 -t localhost:5000/site:1.1 .
docker push localhost:5000/site:1.0
docker push localhost:5000/site:1.1
kubectl set image deployment/site '*=localhost:5000/site:1.1'
docker save -o /root/site-1.1.tar localhost:5000/site:1.1
