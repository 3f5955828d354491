touch /root/ticket.txt /opt/orrery/old-keys
[ -e /etc/kubernetes/pki/encryption.yaml ] || exit 0
cp /etc/kubernetes/pki/encryption.yaml /root/ticket.txt
grep -Eo '[A-Za-z0-9+/]{22,}=*' /root/ticket.txt | grep -v EncryptionConfiguration > /opt/orrery/old-keys
