# An init container without resources keeps the pod Burstable.
kubectl -n {{param.ns}} get pods -l role=clip \
  -o jsonpath='{range .items[?(@.status.qosClass=="{{param.class.name}}")]}{.metadata.name}{"\n"}{end}' > answers/pods.txt
kubectl -n {{param.ns}} patch pod encoder --subresource=resize -p '
spec:
  containers:
  - {name: main, resources: {requests: {cpu: {{param.cpu.request}}}, limits: {cpu: {{param.cpu.limit}}}}}'
kubectl -n {{param.ns}} patch deployment mixer -p '
spec:
  template:
    spec:
      containers:
      - name: mixer
        resources: {requests: {cpu: 80m, memory: 128Mi}}
        env:
        - name: HEAP_MB
          valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}
        resizePolicy:
        - {resourceName: cpu, restartPolicy: NotRequired}
        - {resourceName: memory, restartPolicy: RestartContainer}'
kubectl -n {{param.ns}} patch pod subtitles --subresource=resize -p '
spec:
  containers:
  - {name: main, resources: {requests: {memory: {{param.memory}}}, limits: {memory: {{param.memory}}}}}'
