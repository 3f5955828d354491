. /opt/orrery/lesson.sh
image() {
  local image
  image=$(field pod/cache '.spec.containers[0].image') || return
  [[ $image =~ (^|/)redis:7($|@) ]] ||
    found "cache uses the image $image. The name is taken until you delete this pod."
}
answers() {
  ready pod/cache || return
  saying 'cache runs, but Redis does not answer in it. Delete the pod, and run it with only a name and an image.' \
    prints 'PONG|NOAUTH' kubectl exec cache -- redis-cli ping
}
check 'The pod cache uses the image redis:7' image
check 'It is ready' answers
