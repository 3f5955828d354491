. /opt/orrery/lesson.sh
named() {
  local name file=/root/granter.txt
  [ -s $file ] || found "There is no name in \`$file\` yet. Find the account in the log, and write its name there" || return
  name=$(tr -d '[:space:]"' < $file)
  name=${name#system:serviceaccount:staff:}
  case $name in
    eli) ;;
    ana) found '`/root/granter.txt` holds `ana`, who is the `impersonatedUser` of that request. Write the account in `user`, whose credentials were used' ;;
    dev) found '`/root/granter.txt` holds `dev`, the subject who received the rights. Write the account in `user`, which sent the request' ;;
    *) found "\`$file\` has \`${name:0:60}\`. Write only the last part of \`user\`, from the line whose subject is the reader" ;;
  esac
}
check 'granter.txt names who granted the access' named
