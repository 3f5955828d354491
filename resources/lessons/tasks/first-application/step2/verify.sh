. /opt/orrery/application.sh
check 'Your Service leads to your pods on port 80' answers
