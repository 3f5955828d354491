. /opt/orrery/access.sh
check 'The token letmein gets 401 Unauthorized' token_refused
