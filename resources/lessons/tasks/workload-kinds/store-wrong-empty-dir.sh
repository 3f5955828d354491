kubectl create service clusterip store --clusterip=None --tcp=6379
kubectl create deployment store --image=redis:7 --replicas=2 --dry-run=client -o json |
  jq '.kind = "StatefulSet" | del(.spec.strategy, .status) | .spec.serviceName = "store"
    | .spec.template.spec.volumes = [{name: "data", emptyDir: {sizeLimit: "100Mi"}}]
    | .spec.template.spec.containers[0].volumeMounts = [{name: "data", mountPath: "/data"}]' | kubectl create -f -
