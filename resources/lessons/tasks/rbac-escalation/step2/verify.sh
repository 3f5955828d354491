. /opt/orrery/rbac-escalation.sh
check 'sam cannot write a Role with more rights' from_file team-lead.yaml no_escalation
guard 'sam cannot read the Secret' no_secret
still_manages
