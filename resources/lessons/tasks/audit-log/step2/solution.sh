log=/var/log/kubernetes/audit.log
# The only account of staff that got 200.
reader=$(jq -r 'select(.objectRef.name == "payment-key" and .responseStatus.code == 200) | .user.username' $log |
  grep :staff: | tail -n 1)
echo "${reader##*:}" > /root/reader.txt
# The binding is gone, but its body is in the log. .user is who authenticated, whoever they acted as.
jq -r --arg name "${reader##*:}" 'select(.requestObject.subjects[]?.name == $name) | .user.username' $log |
  tail -n 1 | cut -d: -f4 > /root/granter.txt
