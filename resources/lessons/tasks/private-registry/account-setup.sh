set -e
. /opt/orrery/lesson.sh
kubectl -n billing create -f - <<'EOF'
apiVersion: batch/v1
kind: Job
metadata: {name: export}
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: export
        image: localhost:5001/billing/invoices:2.0
        imagePullPolicy: Always
        command: [cat, /usr/share/nginx/html/index.html]
EOF
remember job/export .metadata.uid -n billing
eventually prints 'ErrImage|ImagePull' kubectl -n billing get pods -l job-name=export
