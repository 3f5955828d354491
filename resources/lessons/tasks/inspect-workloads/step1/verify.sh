. /opt/orrery/lesson.sh
named() {
  local answer
  answer=$(xargs < busiest.txt) || return
  case ${answer#pod/} in
    indexer) ;;
    '') found 'The file names no pod.' ;;
    *' '*) found "The file holds $(wc -w <<< "$answer") words, not one name." ;;
    search) found 'The file holds search, which is busy but does not have the label tier=batch.' ;;
    archiver | exporter | mailer) found "The file holds $answer, but another batch pod uses more CPU now." ;;
    *) found "The file holds $answer, and no pod has that name." ;;
  esac
}
check '/root/busiest.txt is not empty' test -s busiest.txt
check 'It names the busiest batch pod' named
