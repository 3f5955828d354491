. /opt/orrery/lesson.sh
size=$(kubectl exec store -- df -Pk /data 2>/dev/null | awk 'NR == 2 {print $2}')
check 'The claim has a capacity of 3Gi' conforms pvc/data 'must(.status.capacity.storage | same("3Gi");
  .spec.resources.requests.storage as $request | if $request | same("3Gi") then "asks for 3Gi, and has \(.status.capacity.storage) until the driver has finished"
  elif ($request | milli) > ("3Gi" | milli) then "asks for \($request). A volume cannot shrink to 3Gi, so restart the lesson"
  else "asks for \($request). Set storage to 3Gi in claim.yaml, and apply the file" end)'
check 'The file system in the pod has grown' \
  saying "df in the pod shows $((${size:-0} / 1024)) MiB at /data" test "${size:-0}" -gt 2800000
guard 'The file is intact' saying 'The file /data/orders in the pod store no longer holds 1042' prints 1042 kubectl exec store -- cat /data/orders
guard 'The claim keeps its volume' saying 'Claim data has another volume now, and the data is on the old one. Restart the lesson' \
  unchanged pvc/data .spec.volumeName
