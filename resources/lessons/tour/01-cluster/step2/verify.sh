. /opt/orrery/lesson.sh
exists() { field pod/hello .metadata.name; }
runs() {
  local image
  image=$(field pod/hello '.spec.containers[0].image') || return
  ready pod/hello && return
  [[ $image =~ (^|/)nginx(:|$) ]] ||
    found "hello uses the image $image, and is not running. Remove it with kubectl delete pod hello, and run it again."
  return 1
}
check 'Pod hello exists' exists
check 'Pod hello is Ready' runs
