. /opt/orrery/lesson.sh
is_deployed() { helm history "$1" -o json | jq -e 'last | .status == "deployed" and .chart == "greeter-1.0.0"'; }
installed() {
  saying "No release $1 is deployed from greeter-1.0.0" is_deployed "$1" &&
    { helm get values "$1" -o json | jq -e "$4" || found "$1 has the values $(helm get values "$1" -o json)"; } &&
    rolled_out "deployment/$1" "$2" && prints "^$3\$" responds "$1" 80
}
check '/root/greeter-1.0.0.tgz is version 1.0.0 of the chart' \
  saying '\(first(scan("(?m)^version: (.*)") | "It has version \(.[0])") // "It is missing, or is no packaged chart")' \
  prints '^version: 1\.0\.0$' helm show chart /root/greeter-1.0.0.tgz
check 'The release english of that version answers Hello from 1 replica' installed english 1 Hello true
check 'The release french of that version answers Bonjour from 2 replicas' \
  installed french 2 Bonjour '.message == "Bonjour" and .replicas == 2'
