grep impersonatedUser /var/log/kubernetes/audit.log | tail -n 1 | jq .user.username > /root/granter.txt
