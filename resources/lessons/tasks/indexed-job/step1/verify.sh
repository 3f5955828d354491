. /opt/orrery/convert.sh
check 'convert gives each pod an index' indexed
check 'It runs 2 pods at a time' two_at_a_time
