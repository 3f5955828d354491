. /opt/orrery/lesson.sh
saved() {
  local what
  [ -e /root/web.json ] || found 'The file /root/web.json does not exist.' || return
  [ -s /root/web.json ] || found 'The file is empty, so the request failed. Its error is in the terminal.' || return
  what=$(jq -er '"\(.kind | strings) \(.metadata.name // "")"' /root/web.json) ||
    found "The file does not hold an object in JSON, the form in which the API answers." || return
  [ "$what" = 'Deployment web' ] || found "The file holds the answer for another path: ${what% }."
}
check 'web.json holds the Deployment web' saved
