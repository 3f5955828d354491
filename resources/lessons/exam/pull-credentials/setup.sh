set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
kubectl create namespace {{param.ns}}-jobs
image=localhost:5001/imaging:3
mkdir -p ci /tmp/imaging
printf '%s\n' 'FROM busybox' 'CMD ["sleep", "86400"]' > /tmp/imaging/Dockerfile
docker build -t $image /tmp/imaging
eventually docker login localhost:5001 -u orrery -p orrery-password
docker push $image
docker rmi $image
rm -r /tmp/imaging .docker
jq -n '{auths: {"localhost:5001": {auth: ("orrery:orrery-password" | @base64)},
  "releases.example": {auth: ("publisher:example-only" | @base64)}}}' > ci/config.json
kubectl -n {{param.ns}} create secret docker-registry thumbs-pull --docker-server={{param.fault.server}} \
  --docker-username=orrery --docker-password={{param.fault.password}}
kubectl -n {{param.ns}}-jobs create serviceaccount runner
# deploy NAME NAMESPACE FIELD
deploy() {
  kubectl -n $2 create -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: {name: $1}
spec:
  replicas: 1
  selector:
    matchLabels: {app: $1}
  template:
    metadata:
      labels: {app: $1}
    spec:
      terminationGracePeriodSeconds: 1
      $3
      containers:
      - {name: main, image: "$image", imagePullPolicy: Always}
EOF
}
deploy viewer {{param.ns}} ''
deploy thumbs {{param.ns}} 'imagePullSecrets: [{name: thumbs-pull}]'
deploy indexer {{param.ns}}-jobs 'serviceAccountName: runner'
{{#hard}}
kubectl -n {{param.ns}}-jobs create secret docker-registry mirror-a --docker-server=mirror.example \
  --docker-username=nightly --docker-password=example-only
kubectl -n {{param.ns}}-jobs create secret docker-registry mirror-b --docker-server=mirror.example \
  --docker-username=intern --docker-password=example-only
eventually kubectl -n {{param.ns}}-jobs patch serviceaccount default \
  -p 'imagePullSecrets: [{name: mirror-a}, {name: mirror-b}]'
{{/hard}}
