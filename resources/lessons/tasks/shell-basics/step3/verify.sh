. /opt/orrery/lesson.sh
filtered() {
  [ -f errors.txt ] || found 'There is no errors.txt in /root yet.' || return
  if [ ! -s errors.txt ]; then found 'errors.txt is empty, so no line matched. Check the capitals, and try the command without > first.'
  elif grep -q INFO errors.txt; then found 'errors.txt has INFO lines too. Pass the log through grep before you save it.'
  elif grep -v '^$' errors.txt | grep -qv ERROR; then found 'errors.txt also has a line without ERROR.'
  elif ! { grep -q 'ERROR order 3' errors.txt && grep -q 'ERROR order 7' errors.txt; }; then
    found "errors.txt lacks an ERROR line of the log of orders. It starts with: $(head -1 errors.txt)"
  fi
}
check 'errors.txt holds only the ERROR lines of orders' filtered
