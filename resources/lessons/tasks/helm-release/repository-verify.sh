. /opt/orrery/lesson.sh
added() {
  local names
  names=$(helm repo list -o json | jq -r '.[] | select(.url | rtrimstr("/") == "https://charts.orrery.internal").name')
  [ -n "$names" ] || found 'Helm does not know this repository yet. Run `helm repo add` with the name, and then the URL' || return
  grep -qx orrery <<< "$names" || found "The repository has the name \`$(head -1 <<< "$names")\`. Add it again as \`orrery\`"
}
check 'Helm knows the repository as orrery' added
