cd /var/log/kubernetes
grep payment-key audit.log | grep '"code":200' | grep -o 'system:serviceaccount:staff:[a-z]*' | sort -u > /root/reader.txt
grep impersonatedUser audit.log | tail -n 1 | jq .user.username > /root/granter.txt
