. /opt/orrery/lesson.sh
accepts() {
  kubectl create --dry-run=server -f - <<EOF
apiVersion: ops.example.com/v1
kind: Backup
metadata: {generateName: check-}
spec: {keep: $1}
EOF
}
validates() { accepts 1 && accepts 365 && ! accepts 0 && ! accepts -3 && ! accepts 1.5 && ! accepts many; }
check 'Backup is a namespaced kind' equals Namespaced crd/backups.ops.example.com .spec.scope
check 'spec.keep accepts the integers from 1, and nothing else' validates
check 'Backup nightly has keep: 7' equals 7 backups.ops.example.com/nightly .spec.keep -n default
