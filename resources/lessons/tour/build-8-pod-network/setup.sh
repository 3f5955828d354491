set -e
. /opt/orrery/assemble.sh
build_until proxy
start_proxy
node=node02
prepare_runtime
prepare_kubelet
prepare_proxy
enrol_kubelet
scp /etc/cluster/proxy.* node02:/etc/cluster/
ssh node02 cp bridge.conf /etc/cni/net.d/
cat > client.yaml <<EOF
apiVersion: v1
kind: Pod
metadata:
  name: client
spec:
  nodeName: node02
  containers:
  - name: client
    image: busybox
    command: [sleep, infinity]
EOF
