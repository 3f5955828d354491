kubectl create deployment store --image=redis:7 --replicas=2 --dry-run=client -o json |
  jq '.kind = "StatefulSet" | del(.spec.strategy, .status)
    | .spec += {serviceName: "store", volumeClaimTemplates: [{metadata: {name: "data"},
        spec: {accessModes: ["ReadWriteOnce"], resources: {requests: {storage: "100Mi"}}}}]}
    | .spec.template.spec.containers[0].volumeMounts = [{name: "data", mountPath: "/data"}]' | kubectl create -f -
