. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
fits() {
  ready pod/second &&
    saying 'It requests \(.), and the quota leaves 100m' between 0 100m "$(field pod/second '.spec.containers[0].resources.requests.cpu')"
}
check 'Pod second is Ready' fits
guard 'Pod first is the same' unchanged "${first[@]}"
guard 'The quota is unchanged' unchanged quota/budget .spec
guard 'The LimitRange is unchanged' unchanged limitrange/defaults .spec
