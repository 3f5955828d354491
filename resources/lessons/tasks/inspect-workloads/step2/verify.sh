. /opt/orrery/lesson.sh
errors() {
  local saved
  saved=$(cat crash.log) || return
  [ "$saved" = "$(cat /opt/orrery/crash.log)" ] && return
  if ! grep -q ERROR crash.log; then found 'It has no ERROR line. The current run of importer printed none.'
  elif grep -qv ERROR crash.log; then found "It has other lines too, such as: $(grep -v -m1 ERROR crash.log)"
  else found 'Its ERROR lines differ from those that the crashed run printed.'; fi
}
check '/root/crash.log is not empty' test -s crash.log
check 'It holds exactly the ERROR lines of the crashed run' errors
