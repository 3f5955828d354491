set -e
. /opt/orrery/lesson.sh
kubectl create namespace registry
kubectl -n registry create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: registry}
spec:
  selector:
    matchLabels: {app: registry}
  template:
    metadata:
      labels: {app: registry}
    spec:
      hostNetwork: true
      containers:
      - name: registry
        image: registry:2
        volumeMounts:
        - {name: data, mountPath: /var/lib/registry}
      volumes:
      - {name: data, hostPath: {path: /srv/registry, type: DirectoryOrCreate}}
EOF
mkdir -p answers kiosk/site
echo '<h1>Kiosk</h1>' > kiosk/site/index.html
echo example-only > kiosk/deploy.key
cat > kiosk/Dockerfile <<'EOF'
FROM busybox
ARG RELEASE=dev
WORKDIR /app
COPY . .
RUN echo "kiosk $RELEASE" > site/version.txt
CMD ["httpd", "-f", "-p", "8000", "-h", "/app/site"]
EOF
eventually curl -fs localhost:5000/v2/
docker build --build-arg RELEASE=0.9.0 -t localhost:5000/kiosk:0.9.0 kiosk
docker push localhost:5000/kiosk:0.9.0
kubectl create namespace {{param.ns}}
kubectl -n {{param.ns}} create deployment kiosk --image=localhost:5000/kiosk:0.9.0 --replicas=2
kubectl -n {{param.ns}} expose deployment kiosk --port=80 --target-port=8000
kubectl -n {{param.ns}} rollout status deployment/kiosk
