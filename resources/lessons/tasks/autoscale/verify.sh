. /opt/orrery/lesson.sh
check 'The container requests 100m of CPU' \
  equals 100m deployment/encoder '.spec.template.spec.containers[0].resources.requests.cpu'
check 'The autoscaler keeps 1 to 3 replicas of encoder' satisfies hpa/encoder '.spec
  | [.scaleTargetRef.kind, .scaleTargetRef.name, .minReplicas, .maxReplicas] == ["Deployment", "encoder", 1, 3]'
check 'It targets 60% CPU' satisfies hpa/encoder \
  '[.spec.metrics[] | .resource // .containerResource | [.name, .target.averageUtilization]] == [["cpu", 60]]'
check 'It receives metrics' equals True hpa/encoder '.status.conditions[?(@.type=="ScalingActive")].status'
check 'It has scaled the Deployment' satisfies hpa/encoder '.status | .lastScaleTime and .desiredReplicas == 3'
check 'encoder has 3 ready replicas' rolled_out deployment/encoder 3
