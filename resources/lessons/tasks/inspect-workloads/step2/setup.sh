set -e
. /opt/orrery/lesson.sh
# Every second run crashes in the same way, so that the previous log is there after a reboot too.
kubectl create -f - <<'EOF'
apiVersion: v1
kind: Pod
metadata: {name: importer}
spec:
  volumes:
    - {name: state, emptyDir: {}}
  containers:
    - name: importer
      image: busybox
      volumeMounts:
        - {name: state, mountPath: /state}
      command:
        - sh
        - -c
        - |
          echo INFO starting
          rm /state/tried 2>/dev/null && exec sleep infinity
          touch /state/tried
          [ -f /state/row ] || echo $RANDOM > /state/row
          echo ERROR row `cat /state/row` is malformed
          echo INFO retrying
          echo ERROR giving up
          exit 1
EOF
eventually equals 1 pod/importer '.status.containerStatuses[0].restartCount'
kubectl logs importer --previous | grep ERROR > /opt/orrery/crash.log
