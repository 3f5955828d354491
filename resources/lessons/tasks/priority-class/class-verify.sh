. /opt/orrery/priority.sh
check 'The PriorityClass critical has the value 100000' critical_is_right
guard 'batch is unchanged' batch_is_unchanged
