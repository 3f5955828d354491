set -e
ssh node01 sysctl -w net.ipv4.ip_forward=1
kubectl create -f - <<EOF
apiVersion: v1
kind: Node
metadata: {name: node01}
status: {conditions: [{type: Ready, status: "True"}]}
EOF
