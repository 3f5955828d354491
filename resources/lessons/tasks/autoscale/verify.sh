. /opt/orrery/lesson.sh
autoscaler() { field hpa/encoder .kind || found 'There is no HorizontalPodAutoscaler `encoder` yet' || return; conforms hpa/encoder "$1"; }
configured() {
  autoscaler '.spec | [.metrics[] | .resource // .containerResource] as $metrics
    | (must([.scaleTargetRef | .kind, .name] == ["Deployment", "encoder"]; "scales \(.scaleTargetRef | "\(.kind) \(.name)")"),
      must([.minReplicas, .maxReplicas] == [1, 3]; "keeps \(.minReplicas) to \(.maxReplicas) replicas"),
      must($metrics | map([.name, .target.averageUtilization]) == [["cpu", 60]];
        "targets " + ($metrics | map("\(.target | .averageValue // "\(.averageUtilization)%") of \(.name)") | join(" and "))))
    + ". Remove it with `kubectl delete hpa encoder`, and create it again"'
}
scaled() {
  autoscaler '.status | must(any(.conditions[]?; .type == "ScalingActive" and .status == "True");
      "has no measurements of the pods yet. They take about a minute"),
    must(.lastScaleTime; "has not scaled encoder itself. If you scaled it by hand, go back to 1 replica"),
    must(.desiredReplicas == 3; "asks for \(.desiredReplicas) replicas so far")' && rolled_out deployment/encoder 3
}
check 'The autoscaler keeps 1 to 3 replicas at 60% CPU' configured
check 'It has scaled encoder to 3 ready replicas' scaled
guard 'The container requests 100m of CPU' conforms deployment/encoder 'main.resources
  | amount("a CPU request of"; .requests.cpu // .limits.cpu; "100m"; "100m")'
