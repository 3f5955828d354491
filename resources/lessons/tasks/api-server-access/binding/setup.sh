set -e
. /opt/orrery/lesson.sh
kubectl create clusterrolebinding wallboard --clusterrole=view --user=system:anonymous
echo 'letmein,installer,1001,system:masters' > /etc/kubernetes/pki/tokens.csv
sed -i 's|- kube-apiserver$|&\n    - --token-auth-file=/etc/kubernetes/pki/tokens.csv|' /etc/kubernetes/manifests/kube-apiserver.yaml
eventually curl -fk -m 2 -H 'Authorization: Bearer letmein' https://controlplane:6443/api/v1/secrets
