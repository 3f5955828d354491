. /opt/orrery/lesson.sh
applied() {
  if ! kubectl get pod "$1"; then
    found "Nothing has been created from $2 yet. kubectl apply needs -f before the name of the file."
  elif ! equals server "pod/$1" '.spec.containers[0].name'; then
    found "The pod $1 was not made from $2. Delete it, and apply the file."
  else ready "pod/$1"; fi
}
check 'The pod of hello.yaml is ready' applied hello hello.yaml
check 'The pod of site.yaml is ready' applied front site.yaml
