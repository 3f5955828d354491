set -e
. /opt/orrery/assemble.sh
build_until scheduler
cat > picky.yaml <<EOF
apiVersion: v1
kind: Pod
metadata:
  name: picky
spec:
  nodeSelector:
    disk: ssd
  containers:
  - name: picky
    image: nginx
EOF
