touch /root/ticket.txt /opt/orrery/old-keys
[ -e /etc/kubernetes/pki/encryption.yaml ] || exit 0
cp /etc/kubernetes/pki/encryption.yaml /root/ticket.txt
yq -o json /root/ticket.txt | jq -r '.. | .secret? // empty' > /opt/orrery/old-keys
