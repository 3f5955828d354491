. /opt/orrery/assemble.sh
check 'Your CA has signed api.crt' saying '/etc/cluster has no api.crt that ca.crt verifies' \
  openssl verify -CAfile /etc/cluster/ca.crt /etc/cluster/api.crt
