. /opt/orrery/audit.sh
flagged() { has_flag --audit-policy-file $policy && has_flag --audit-log-path "$(mount_path || echo /var/log/kubernetes)/audit.log"; }
recorded() { flagged && send_requests && secrets_logged; }
check 'The manifest names the policy and the log' flagged
check 'Secrets are logged without their contents' recorded
