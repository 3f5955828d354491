. /opt/orrery/settings.sh
check 'The memory threshold is 200Mi' memory_threshold
guard 'The system has 250m and 256Mi' reserved
