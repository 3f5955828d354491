. /opt/orrery/lesson.sh
# installed RELEASE REPLICAS MESSAGE CONDITIONS: the conditions judge the values that were passed.
installed() {
  local history
  if ! history=$(helm history "$1" -o json); then
    ! kubectl get "deployment/$1" ||
      found "Deployment \`$1\` belongs to no release. Run \`kubectl delete deploy,svc,cm $1\`, and use \`helm install\`" || return
    found "The namespace \`default\` has no release \`$1\` yet. Install it from \`greeter-1.0.0.tgz\`" || return
  fi
  json_conforms "Release \`$1\`" 'last | must(.status == "deployed" and .chart == "greeter-1.0.0";
      "is `\(.status)`, with the chart `\(.chart)`. Run `helm uninstall '"$1"'`, and install the archive")' "$history" &&
    json_conforms "Release \`$1\`" "($4)"' + ". Run `helm uninstall '"$1"'`, and install it again"' \
      "$(helm get values "$1" -o json | jq '. // {}')" &&
    rolled_out "deployment/$1" "$2" && prints "^$3\$" responds "$1" 80
}
check 'english answers Hello from 1 replica' installed english 1 Hello 'must((.message // "Hello") == "Hello"; "has the value `message=\(.message)`")'
check 'french answers Bonjour from 2 replicas' installed french 2 Bonjour 'want("the value `message`"; .message; "Bonjour"), want("the value `replicas`"; .replicas; 2)'
