. /opt/orrery/lesson.sh
size=$(kubectl exec store -- df -Pk /data 2>/dev/null | awk 'NR == 2 {print $2}')
check 'The claim has a capacity of 3Gi' equals 3Gi pvc/data .status.capacity.storage
check 'The file system in the pod has grown' \
  saying "df in the pod shows $((${size:-0} / 1024)) MiB at /data" test "${size:-0}" -gt 2800000
check 'The file is intact' prints 1042 kubectl exec store -- cat /data/orders
guard 'The claim keeps its volume' unchanged pvc/data .spec.volumeName
