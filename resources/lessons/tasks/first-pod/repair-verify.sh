. /opt/orrery/lesson.sh
image() {
  local image
  image=$(field pod/cache '.spec.containers[0].image') || return
  [[ $image =~ (^|/)redis:7 ]] ||
    found "cache uses the image $image. The name is taken until you delete this pod."
}
check 'The pod cache uses the image redis:7' image
check 'It is ready' ready pod/cache
