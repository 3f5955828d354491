. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
refused() { bound big node01 && equals OutOfcpu pod/big .status.reason; }
check 'Pod big has reached node01' refused
guard 'Pod big can be bound' not_elsewhere big node01
