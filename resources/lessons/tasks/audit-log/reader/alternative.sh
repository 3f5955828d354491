grep payment-key /var/log/kubernetes/audit.log | grep '"code":200' | grep -o 'system:serviceaccount:staff:[a-z]*' | sort -u > /root/reader.txt
