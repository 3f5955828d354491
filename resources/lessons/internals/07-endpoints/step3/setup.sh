set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 3
new_pods app=web blue green
eventually has_rules 2
orrery-debug hold kube-proxy/controlplane
