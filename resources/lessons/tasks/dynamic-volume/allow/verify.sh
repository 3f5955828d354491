. /opt/orrery/class.sh
check 'Class durable allows expansion' conforms storageclass/durable \
  'must(.allowVolumeExpansion; "has allowVolumeExpansion \(.allowVolumeExpansion // false). Set it to true in class.yaml, and apply the file")'
guard 'Class durable uses the CSI driver' uses_driver
guard 'It retains volumes' retains
