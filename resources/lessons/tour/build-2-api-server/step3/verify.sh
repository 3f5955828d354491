. /opt/orrery/assemble.sh
check 'The API server is ready' saying 'Nothing on port 6443 reports that it is ready' \
  curl -fsk -m 2 https://localhost:6443/readyz
