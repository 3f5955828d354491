kubectl apply -f - <<EOF
apiVersion: v1
kind: ServiceAccount
metadata: {name: inventory}
automountServiceAccountToken: false
EOF
kubectl patch deployment inventory \
  -p 'spec: {template: {spec: {serviceAccountName: inventory, automountServiceAccountToken: true}}}'
