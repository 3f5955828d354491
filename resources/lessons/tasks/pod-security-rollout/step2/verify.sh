. /opt/orrery/pod-security-rollout.sh
listed() {
  [ -s /root/violations.txt ] || found 'There are no names in `/root/violations.txt` yet' || return
  local name names=$(echo $(tr -s ' \r' '\n' < /root/violations.txt | sort -u))
  for name in $names; do
    [[ $name == monitoring || $name == reports ]] ||
      found "\`violations.txt\` has ${name:0:60}, which is not a namespace with a violation. Run \`rm violations.txt\`, and write it again" || return
  done
  [ "$names" = 'monitoring reports' ] || found "\`violations.txt\` has only ${names:-empty lines}. Test the other namespaces too"
}
check 'The file lists the namespaces with violations' listed
guard 'Nothing is rejected yet' everywhere admits
