: > /etc/kubernetes/pki/tokens.csv
