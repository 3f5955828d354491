set -e
mkdir -p /root/site
cd /root/site
echo '<link rel="stylesheet" href="style.css"><h1>Opening soon</h1>' > index.html
echo 'h1 { color: teal }' > style.css
echo 'DEPLOY_TOKEN=practice-only' > .env
