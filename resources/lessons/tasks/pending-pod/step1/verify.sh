. /opt/orrery/lesson.sh
check 'The pod report exists, and waits for a node' \
  saying 'It is not waiting. Delete it, and apply report.yaml with cpu: 100' \
  satisfies pod/report 'any(.status.conditions[]?; .reason == "Unschedulable")'
