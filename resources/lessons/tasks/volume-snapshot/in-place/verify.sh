. /opt/orrery/lesson.sh
tried() {
  [ -e /root/result.txt ] || found 'There is no file result.txt yet' || return
  grep -q immutable /root/result.txt || found 'result.txt does not have the answer of the API server. Run the whole command again'
}
check 'You have tried to change the claim' tried
