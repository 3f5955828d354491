. /opt/orrery/lesson.sh
installed() {
  helm history "$1" -o json | jq -e 'last | .status == "deployed" and .chart == "greeter-1.0.0"' &&
    helm get values "$1" -o json | jq -e "$4" && rolled_out "deployment/$1" "$2" && prints "^$3\$" responds "$1" 80
}
check '/root/greeter-1.0.0.tgz is version 1.0.0 of the chart' \
  prints '^version: 1\.0\.0$' helm show chart /root/greeter-1.0.0.tgz
check 'The release english of that version answers Hello from 1 replica' installed english 1 Hello true
check 'The release french of that version answers Bonjour from 2 replicas' \
  installed french 2 Bonjour '.message == "Bonjour" and .replicas == 2'
