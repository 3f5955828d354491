. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
was_read() { grep -q Error /root/read.txt || found 'The command has not ended yet'; }
check 'A second member was stopped' stopped controlplane-2
check 'You sent the read' was_read
