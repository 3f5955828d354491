kubectl -n {{param.ns}} get pods -l role=clip \
  -o jsonpath='{range .items[?(@.status.qosClass=="{{param.class.name}}")]}{.metadata.name}{"\n"}{end}' > answers/pods.txt
# The resources of a running pod change only through its resize subresource.
kubectl -n {{param.ns}} patch pod encoder --subresource=resize -p '
spec:
  containers:
  - {name: main, resources: {requests: {cpu: {{param.cpu.request}}}, limits: {cpu: {{param.cpu.limit}}}}}'
# Every container counts for the class, init containers too. A missing request defaults to the limit.
kubectl -n {{param.ns}} patch deployment mixer -p '
spec:
  template:
    spec:
      initContainers:
      - {name: samples, resources: {limits: {cpu: 80m, memory: 128Mi}}}
      containers:
      - name: mixer
        resources: {requests: {cpu: 80m, memory: 128Mi}}
{{#hard}}
        env:
        - name: HEAP_MB
          valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}
{{/hard}}
        resizePolicy:
        - {resourceName: cpu, restartPolicy: NotRequired}
        - {resourceName: memory, restartPolicy: RestartContainer}'
{{#hard}}
# A resize cannot change the class, so the request and the limit move together.
kubectl -n {{param.ns}} patch pod subtitles --subresource=resize -p '
spec:
  containers:
  - {name: main, resources: {requests: {memory: {{param.memory}}}, limits: {memory: {{param.memory}}}}}'
{{/hard}}
