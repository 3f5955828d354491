pod=$(kubectl get pods -l app=web -o name | head -1)
kubectl create -f - <<EOF
apiVersion: v1
kind: Binding
metadata:
  name: ${pod#pod/}
target:
  kind: Node
  name: node01
EOF
