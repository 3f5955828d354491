. /opt/orrery/lesson.sh
reaches() {
  local said
  said=$(kubectl -n shop exec web -- curl -fsS -m 1 -o /dev/null "$1" 2>&1) || found "web gets: ${said%%$'\n'*}"
}
# blocked NAMESPACE POD NAMESPACE POD [PORT]
blocked() {
  local address=$(field "pod/$4" .status.podIP -n "$3")
  [[ $(kubectl -n "$1" exec "$2" -- curl -sS -m 1 "$address:${5:-80}" 2>&1) == *'(28)'* ]] ||
    found "A connection from $1/$2 to port ${5:-80} of $3/$4 does not time out"
}
no_other_egress() {
  blocked shop web partner stranger && blocked shop web partner payments 81 && blocked shop web shop db 81 &&
    blocked shop db partner payments && blocked shop web default payments
}
no_other_ingress() { blocked partner stranger shop db && blocked default web shop db && blocked shop db shop web; }
check 'web reaches db' reaches db.shop
check 'web reaches payments' reaches payments.partner
guard 'Nothing else gets out' no_other_egress
guard 'Nothing else gets in' no_other_ingress
