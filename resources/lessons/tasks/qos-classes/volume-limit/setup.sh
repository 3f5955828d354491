set -e
. /opt/orrery/lesson.sh
cat > pack.yaml <<'EOF'
apiVersion: batch/v1
kind: Job
metadata:
  name: pack
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      volumes:
      - name: work
        emptyDir: {sizeLimit: 10Mi}
      containers:
      - name: pack
        image: busybox
        command: [sh, -c, 'dd if=/dev/zero of=/work/archive bs=1M count=30 && sleep 25']
        resources:
          limits: {ephemeral-storage: 10Mi}
        volumeMounts: [{name: work, mountPath: /work}]
EOF
kubectl create -f pack.yaml
eventually prints Evicted field pods '.items[*].status.reason' -l job-name=pack
