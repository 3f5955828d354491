. /opt/orrery/lesson.sh
uses_balancer() {
  local server
  [ ! -f ~/.kube/admin.conf ] || [ -f ~/.kube/config ] || found 'The copy is named `~/.kube/admin.conf`. Rename it to `~/.kube/config`' || return
  [ -f ~/.kube/config ] || found 'There is no file `~/.kube/config` yet. Copy `/etc/kubernetes/admin.conf` to that name' || return
  server=$(kubectl config view --minify | sed -n 's/ *server: //p')
  [ "$server" = https://192.168.64.5:6443 ] ||
    found "\`~/.kube/config\` has the server \`${server:-none}\`. Copy \`/etc/kubernetes/admin.conf\` over it" || return
  field namespace/default .metadata.name
}
check 'kubectl reaches the API through the load balancer' uses_balancer
