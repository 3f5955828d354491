goal: |-
  Create a ResourceClaim `<name>` for exactly <count> devices of the class `gpu.example.com`.
command: kubectl apply
keywords: GPU, DRA, dynamic resource allocation
level: 3
minutes: 2
topics: []
view: objects
check: conforms resourceclaim/<name> '.spec | claims_devices("gpu.example.com"; <count>)'
manifest: |-
  apiVersion: resource.k8s.io/v1
  kind: ResourceClaim
  metadata:
    name: <name>
  spec:
    devices:
      requests:
      - name: gpu
        exactly:
          deviceClassName: gpu.example.com
          count: <count>
answer: kubectl apply -f <manifest>
note: The claim stays pending until a pod that names it is scheduled. All such pods share its devices.
alternative: |-
  sed 's/name: gpu/name: cards/' <manifest> | kubectl create -f -
nearMiss: sed '/count:/d' <manifest> | kubectl apply -f -
