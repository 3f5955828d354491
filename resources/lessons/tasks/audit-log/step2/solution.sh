# The binding is gone, but its body is in the log. .user is who authenticated, whoever they acted as.
jq -r 'select(.requestObject.subjects[]?.name == "dev") | .user.username' /var/log/kubernetes/audit.log |
  tail -n 1 | cut -d: -f4 > /root/granter.txt
