. /opt/orrery/lesson.sh
# names FILE ACCOUNT COMPLAINT
names() {
  [ -s "$1" ] || found "$1 is missing or empty" || return
  local name=$(tr -d '[:space:]"' < "$1")
  [ "${name#system:serviceaccount:staff:}" = "$2" ] || found "The log does not show that ${name:0:60} $3"
}
check 'reader.txt names who read the Secret' names /root/reader.txt dev 'got the Secret'
check 'granter.txt names who granted the access' names /root/granter.txt eli 'authenticated for that request'
