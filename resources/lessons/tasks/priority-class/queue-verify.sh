. /opt/orrery/priority.sh
queued() { names_class reports next-in-line && has_pod reports "$waits_in_line" 'No pod of reports has that class and its policy yet'; }
check 'A pod of reports has the class next-in-line' queued
guard 'next-in-line never preempts' next_in_line_is_right
guard 'batch is unchanged' batch_is_unchanged
guard 'reports still requests 1100m' keeps_request reports
