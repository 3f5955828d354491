goal: |-
  Create a ResourceClaimTemplate `<name>` that gives each pod one device of the class `gpu.example.com`.
command: kubectl apply
keywords: GPU, DRA, dynamic resource allocation
level: 3
minutes: 2
topics: []
view: objects
check: conforms resourceclaimtemplate/<name> '.spec.spec | claims_devices("gpu.example.com"; 1)'
manifest: |-
  apiVersion: resource.k8s.io/v1
  kind: ResourceClaimTemplate
  metadata:
    name: <name>
  spec:
    spec:
      devices:
        requests:
        - name: gpu
          exactly:
            deviceClassName: gpu.example.com
answer: kubectl apply -f <manifest>
note: The inner `spec` is copied into a claim for each pod. It cannot be edited later.
alternative: |-
  { cat <manifest>; echo '          count: 1'; } | kubectl create -f -
nearMiss: |-
  { cat <manifest>; echo '          allocationMode: All'; } | kubectl create -f -
