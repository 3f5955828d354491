. /opt/orrery/lesson.sh
named() {
  local answer
  answer=$(xargs < busiest.txt) || return
  case ${answer#pod/} in
    indexer) ;;
    '') found 'The file names no pod.' ;;
    *' '*) found "The file holds $(wc -w <<< "$answer") words, not one name." ;;
    search) found 'search is busy, but does not have the label tier=batch.' ;;
    archiver | exporter | mailer) found "Another batch pod uses more CPU than $answer does now." ;;
    *) found "There is no pod named $answer." ;;
  esac
}
check '/root/busiest.txt is not empty' test -s busiest.txt
check 'It names the busiest batch pod' named
