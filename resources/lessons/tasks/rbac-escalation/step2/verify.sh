. /opt/orrery/rbac-escalation.sh
keeps_verbs() {
  local resource verb
  for resource in roles rolebindings; do
    for verb in get list create update; do
      sam auth can-i $verb $resource ||
        found "\`sam\` has lost \`$verb\` on \`$resource\`. Put it back in \`team-lead.yaml\`, and remove only \`escalate\`" || return
    done
  done
}
check 'sam cannot write a Role with more rights' from_file team-lead.yaml no_escalation
guard 'sam cannot read the Secret' no_secret
guard 'sam keeps his other verbs' keeps_verbs
still_manages
