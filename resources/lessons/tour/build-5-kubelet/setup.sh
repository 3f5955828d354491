set -e
. /opt/orrery/assemble.sh
build_until kubelet
cat > pinned.yaml <<EOF
apiVersion: v1
kind: Pod
metadata:
  name: pinned
spec:
  nodeName: node01
  containers:
  - name: pinned
    image: nginx
EOF
