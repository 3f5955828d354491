. /opt/orrery/lesson.sh
check 'The pod report requests 100m of CPU' \
  saying 'It requests \(.spec.containers[0].resources.requests.cpu // "nothing"). Correct the file, delete the pod, and apply the file' \
  equals 100m pod/report '.spec.containers[0].resources.requests.cpu'
check 'It is ready' ready pod/report
