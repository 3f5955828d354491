set -e
pod=$(kubectl get pods -l app=shop,env=prod -o name | head -1)
kubectl label "$pod" state=suspect
echo "$pod" > /opt/orrery/suspect
