# The only account of staff that got 200.
jq -r 'select(.objectRef.name == "payment-key" and .responseStatus.code == 200) | .user.username' /var/log/kubernetes/audit.log |
  grep :staff: | tail -n 1 | cut -d: -f4 > /root/reader.txt
