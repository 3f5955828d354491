. /opt/orrery/lesson.sh
saved() {
  local name
  [ -s blog.yaml ] || found 'There is no draft in blog.yaml yet. The first command writes one.' || return
  name=$(kubectl create --dry-run=client -f blog.yaml -o 'jsonpath={.metadata.name}' 2>&1) ||
    found "blog.yaml cannot be read. Check the indentation, and the space after each colon. kubectl says: ${name##*: error converting YAML to JSON: }" || return
  [ "$name" = blog ] || found "In the saved file, the name under metadata is $name. Change that one, and save with Ctrl+O and Enter."
}
running() {
  kubectl get pod blog || found 'There is no pod blog yet. Leave nano with Ctrl+X, and apply the file once it is right.' || return
  ready pod/blog
}
check 'blog.yaml describes a pod named blog' saved
check 'The pod blog is ready' running
