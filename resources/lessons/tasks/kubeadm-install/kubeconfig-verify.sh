. /opt/orrery/lesson.sh
file=/root/.kube/config
copy='Copy `/etc/kubernetes/admin.conf` to `~/.kube/config`'
reaches() {
  [ ! -d $file ] || found '`~/.kube/config` is a directory. Remove it with `rm -r`, and copy the file to that name' || return
  [ -f $file ] || [ ! -f /root/.kube/admin.conf ] || found 'Your copy is named `~/.kube/admin.conf`. Rename it to `config` with `mv`' || return
  [ -f $file ] || found "There is no file \`~/.kube/config\` yet. $copy" || return
  field namespace/kube-system .metadata.name --kubeconfig $file && kubectl auth can-i '*' '*' --kubeconfig $file --request-timeout=3s ||
    found "\`~/.kube/config\` does not give kubectl an administrator's access to this cluster. $copy"
}
check '~/.kube/config reaches the API server' reaches
