set -e
sed -i 's/Opening soon/Now open/' /root/site/index.html
docker build -t localhost:5000/site:1.1 /root/site
docker push localhost:5000/site:1.1
