set -e
cd /root/site
sed -i 's/Opening soon/Now open/' index.html
docker build -t localhost:5000/site:1.1 .
docker push localhost:5000/site:1.1
# A new image name changes the pod template, which starts a rollout.
kubectl set image deployment/site '*=localhost:5000/site:1.1'
