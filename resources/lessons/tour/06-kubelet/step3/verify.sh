. /opt/orrery/lesson.sh
check 'node01 is Ready' ready node/node01
