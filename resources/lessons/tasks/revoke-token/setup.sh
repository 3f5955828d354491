set -e
. /opt/orrery/lesson.sh
kubectl create namespace ci
kubectl -n ci create serviceaccount deployer
kubectl -n ci create serviceaccount metrics
kubectl -n ci create role deploy --verb=get,list,patch --resource=deployments
kubectl -n ci create rolebinding deploy --role=deploy --serviceaccount=ci:deployer
for pair in deployer-token:deployer nightly:deployer scraper:metrics; do
  name=${pair%:*}
  kubectl -n ci create -f - <<EOF
apiVersion: v1
kind: Secret
type: kubernetes.io/service-account-token
metadata: {name: $name, annotations: {kubernetes.io/service-account.name: ${pair#*:}}}
EOF
  eventually prints . field "secret/$name" .data.token -n ci
  field "secret/$name" .data.token -n ci | base64 -d > "/opt/orrery/$name.token"
done
printf '%s\n' 'Step 4/5: deploy' "+ export TOKEN=$(cat /opt/orrery/deployer-token.token)" 'Build succeeded' > /root/build.log
