. /opt/orrery/report.sh
check 'report skips overlapping runs' skips
guard 'It starts daily at 02:30' daily
