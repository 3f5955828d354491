sed -i 's/, escalate//' team-lead.yaml
