. /opt/orrery/lesson.sh
stored() {
  local hash again='Delete the Secret, and create it again'
  # With the annotation auth-secret-type: auth-map, each key is a user.
  conforms secret/admins '.data | must(.auth or .ada; "has the keys \(. // {} | keys | shown). The key must be auth. '"$again"'"),
    (.auth | values | [@base64d | split("\n")[] | select(. != "") | split(":")[0]]
      | must(. == ["ada"]; "lists the users \(shown). It needs one line that starts with ada and a colon. '"$again"'"))' || return
  hash=$(field secret/admins .data.auth | base64 -d | cut -d: -f2)
  [ -n "$hash" ] || hash=$(field secret/admins .data.ada | base64 -d)
  case $hash in
    '$apr1$'*) [ "$hash" = "$(openssl passwd -apr1 -salt "$(cut -d'$' -f3 <<< "$hash")" practice)" ] ||
      found "Secret admins has the hash of another password than practice. $again" ;;
    '$'[0-9]* | '{'*) ;;
    *) found "Secret admins has no hash after ada. Write the file again, with double quotes. $again" ;;
  esac
}
check 'The Secret admins has the password of ada' stored
