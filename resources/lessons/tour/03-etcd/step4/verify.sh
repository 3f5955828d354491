. /opt/orrery/lesson.sh
saved() {
  local keys
  [ -e /root/web.txt ] || found 'The file /root/web.txt does not exist.' || return
  [ -s /root/web.txt ] || found 'The file is empty. etcdctl prints nothing for a key that does not exist.' || return
  keys=$(grep -a '^/registry/' /root/web.txt) ||
    found "The file has no key of etcd. kubectl shows the API server's answer, which has none." || return
  [[ $keys != *$'\n'* ]] || found "The file has $(wc -l <<< "$keys") keys." || return
  [ "$keys" = /registry/deployments/default/web ] || found "The file has the key $keys." || return
  grep -aq nginx /root/web.txt || found 'The file has the key, but not its value.'
}
check 'web.txt holds the key and the value of the Deployment' saved
