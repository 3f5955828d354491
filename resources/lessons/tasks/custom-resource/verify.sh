. /opt/orrery/lesson.sh
accepts() {
  kubectl create --dry-run=server -f - <<EOF
apiVersion: ops.example.com/v1
kind: Backup
metadata: {generateName: check-}
spec: {keep: $1}
EOF
}
validates() {
  local value
  for value in 1 2 100000; do saying "A Backup with keep: $value is refused" accepts $value || return; done
  for value in 0 -3 1.5 many; do ! accepts $value || found "A Backup with keep: $value is accepted" || return; done
}
check 'Backup is a namespaced kind' equals Namespaced crd/backups.ops.example.com .spec.scope
check 'spec.keep accepts the integers from 1, and nothing else' validates
check 'Backup nightly has keep: 7' equals 7 backups.ops.example.com/nightly .spec.keep -n default
