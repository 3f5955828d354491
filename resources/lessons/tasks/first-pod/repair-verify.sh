. /opt/orrery/lesson.sh
image() {
  local image
  image=$(field pod/db '.spec.containers[0].image') || return
  same_value postgres:18 "$image" || found "db uses the image $image. The name is taken until you delete this pod."
}
password() {
  saying 'db has no value for POSTGRES_PASSWORD. Delete the pod, and run it with --env.' satisfies pod/db \
    'any(.spec.containers[0].env[]?; .name == "POSTGRES_PASSWORD" and (.valueFrom or (.value // "") != ""))'
}
# A connection would load PostgreSQL's engine, which is a large download on the site.
answers() {
  ready pod/db || return
  saying 'db runs, but PostgreSQL has not started in it. Run it with only a name, an image and --env.' \
    prints 'ready to accept connections' kubectl logs db
}
check 'The pod db uses the image postgres:18' image
check 'It has a password' password
check 'Its database is running' answers
