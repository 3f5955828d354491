. /opt/orrery/priority.sh
check 'next-in-line ranks between batch and critical, and never preempts' next_in_line_is_right
guard 'batch is unchanged' batch_is_unchanged
