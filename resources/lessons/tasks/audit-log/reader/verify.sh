. /opt/orrery/lesson.sh
named() {
  local name file=/root/reader.txt
  [ -s $file ] || found "There is no name in \`$file\` yet. Find the account in the log, and write its name there" || return
  name=$(tr -d '[:space:]"' < $file)
  name=${name#system:serviceaccount:staff:}
  case $name in
    dev) ;;
    ben | cho) found "\`$file\` holds \`$name\`, who asked for the Secret but got 403, which is a refusal. Look for the code 200" ;;
    *) found "\`$file\` has \`${name:0:60}\`. Write only the last part of the name of the \`staff\` account that got the code 200" ;;
  esac
}
check 'reader.txt names who read the Secret' named
