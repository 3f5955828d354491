goal: Create a LimitRange `<name>` that gives containers without resources a CPU request of `<count>0m` and a memory limit of `<memory>`.
command: kubectl apply
level: 2
minutes: 2
topics: [cka/scheduling, ckad/quotas]
view: objects
values:
  memory: [128Mi, 256Mi, 512Mi]
check: conforms limitrange/<name> 'one(.spec.limits[] | select(.type == "Container")) | want("the default CPU request"; .defaultRequest.cpu; "<count>0m"), want("the default memory limit"; .default.memory; "<memory>")'
manifest: |-
  apiVersion: v1
  kind: LimitRange
  metadata:
    name: <name>
  spec:
    limits:
    - type: Container
      defaultRequest:
        cpu: <count>0m
      default:
        memory: <memory>
answer: kubectl apply -f <manifest>
note: |-
  `default` is the limit, and `defaultRequest` is the request. Only new pods get these defaults.
alternative: |-
  sed 's/cpu: .*/cpu: 0.0<count>/; s/default:/max:/' <manifest> | kubectl apply -f -
nearMiss: |-
  printf '%s\n' --- '{apiVersion: v1, kind: LimitRange, metadata: {name: <name>}, spec: {limits: [{type: Container, defaultRequest: {cpu: <count>0m, memory: <memory>}}]}}' | kubectl apply -f -
