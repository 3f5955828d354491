. /opt/orrery/lesson.sh
saved() {
  [ -e /root/Corefile ] || found 'There is no file Corefile in /root yet' || return
  [ -s /root/Corefile ] || found 'The file Corefile is empty. The ConfigMap is coredns in kube-system, and its key is Corefile, with a capital C' || return
  ! grep -Eq '^ *"?(apiVersion|Corefile)"?:|^\{"|^Name:|^NAME ' /root/Corefile && grep -q '^ *\.:53 {' /root/Corefile ||
    found 'The file holds more than the text of the key. Print only {.data.Corefile}, with -o jsonpath'
}
check 'The file Corefile has the configuration of CoreDNS' saved
