. /opt/orrery/report.sh
check 'A run has 3 pods, 2 at a time' counted
guard 'report starts daily at 02:30' daily
guard 'It skips overlapping runs' skips
