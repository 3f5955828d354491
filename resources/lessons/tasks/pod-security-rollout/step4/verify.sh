. /opt/orrery/pod-security-rollout.sh
rejects() {
  labelled "$1" enforce baseline && labelled "$1" enforce-version v1.35 || return
  [[ $(intruder "$1") == *'forbidden: violates PodSecurity "baseline:v1.35"'* ]] || found "$1 still accepts a privileged pod"
}
check 'shop enforces baseline v1.35' rejects shop
check 'reports enforces baseline v1.35' rejects reports
check 'exporter runs within the standard' exporter_complies
guard 'log-agent can replace its pod' replaceable monitoring log-agent 'Run kubectl label namespace monitoring pod-security.kubernetes.io/enforce-'
