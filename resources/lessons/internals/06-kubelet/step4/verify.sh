. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
replaced() {
  local id
  id=$(sandbox)
  [ -n "$id" ] || found 'It has no ready sandbox at the moment' || return
  [ "$id" != "$(cat /opt/orrery/sandbox)" ] || found "It still has the sandbox ${id:0:13}" || return
  ready pod/web
}
check 'Pod web runs in a new sandbox' replaced
guard 'Pod web is still the same pod' saying 'It was deleted and created again' \
  unchanged pod/web .metadata.uid
