kubectl create deployment store --image=redis:7 --replicas=2 --dry-run=client -o json |
  jq '.kind = "StatefulSet" | del(.spec.strategy, .status)
    | .spec += {serviceName: "store", podManagementPolicy: "Parallel", volumeClaimTemplates: [{metadata: {name: "disk"},
        spec: {accessModes: ["ReadWriteOncePod"], resources: {requests: {storage: "100Mi"}}}}]}
    | .spec.template.spec.containers[0].volumeMounts = [{name: "disk", mountPath: "/data/"}]' | kubectl create -f -
