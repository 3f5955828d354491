. /opt/orrery/class.sh
check 'Class durable uses the CSI driver' uses_driver
check 'It retains volumes' retains
