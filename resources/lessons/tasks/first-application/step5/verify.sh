. /opt/orrery/lesson.sh
saved() {
  [ -e /root/why.txt ] || found 'There is no file why.txt yet.' || return
  grep -q 'nginx:1.277.*not found' /root/why.txt || found 'The reason is not in it. Describe the pod that is not Running.'
}
check 'why.txt says why the pod fails' saved
