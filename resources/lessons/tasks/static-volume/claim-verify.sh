. /opt/orrery/archive.sh
check 'The claim archive is bound to the volume' bound
guard 'The volume is as you described it' volume_is_right
