. /opt/orrery/wiki.sh
check 'You have tried HTTP' saying 'The wiki has had no request for /plain yet' got_request /plain
check 'You have tried HTTPS' saying 'The wiki has had no request for /secure yet. Without --cacert, curl stops before it sends one' got_request /secure
