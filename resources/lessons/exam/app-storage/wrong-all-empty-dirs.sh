# The directories exist, on the node's disk, and the file is written by hand.
k='kubectl -n {{param.ns}}'
$k patch deployment photos -p '
spec:
  template:
    spec:
      containers:
      - name: photos
        volumeMounts: [{name: a, mountPath: /cache}, {name: b, mountPath: /scratch}, {name: c, mountPath: /etc/pod}]
      volumes:
      - {name: a, emptyDir: {sizeLimit: {{param.cache}}}}
      - {name: b, emptyDir: {sizeLimit: 1Gi}}
      - {name: c, emptyDir: {}}'
$k rollout status deployment/photos
sleep 3
$k exec deployment/photos -- sh -c 'echo {{param.ns}} > /etc/pod/info'
