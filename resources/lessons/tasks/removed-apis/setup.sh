set -e
kubectl taint node controlplane node-role.kubernetes.io/control-plane:NoSchedule --overwrite
cat > agents.yaml <<EOF
apiVersion: extensions/v1beta1
kind: DaemonSet
metadata:
  name: agent
spec:
  template:
    metadata:
      labels:
        app: agent
    spec:
      containers:
        - name: agent
          image: nginx
---
apiVersion: batch/v1beta1
kind: CronJob
metadata:
  name: cleanup
spec:
  schedule: "0 4 * * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: cleanup
              image: busybox
              command: [echo, cleaned]
EOF
. /opt/orrery/lesson.sh
remember node/controlplane .spec.taints
