apiVersion: apps/v1
kind: Deployment
metadata:
  name: status
spec:
  selector:
    matchLabels: {app: status}
  template:
    metadata:
      labels: {app: status}
    spec:
      hostPID: true
      terminationGracePeriodSeconds: 2
      containers:
      - name: status
        image: busybox
        command: [sh, -ec, 'mkdir -p /srv/www; echo all systems go > /srv/www/index.html; exec httpd -f -p 8080 -h /srv/www']
        readinessProbe:
          tcpSocket: {port: 8080}
        securityContext:
          privileged: true
