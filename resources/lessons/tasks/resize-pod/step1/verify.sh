. /opt/orrery/lesson.sh
resized() {
  happened ' pods/resize default/render' && return
  equals 200m pod/render '.spec.containers[0].resources.limits.cpu' || found 'Pod `render` has not been resized yet' || return
  found 'Pod `render` was replaced, and not resized. Resize it to 150m, and then to 200m'
}
check 'render runs with 200m of CPU' conforms pod/render '.status.containerStatuses[0].resources
  | amount("a CPU request of"; .requests.cpu; "200m"; "200m"), amount("a CPU limit of"; .limits.cpu; "200m"; "200m")'
check 'It was resized in place' resized
