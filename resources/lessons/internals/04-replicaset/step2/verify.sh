. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'The controller has seen the pod mine' \
  saying 'It has not been reconciled yet. Choose Step' satisfies pod/mine .metadata.ownerReferences
guard 'There is room for your pod' saying 'The controller replaced the missing pod before you did' \
  satisfies pods '[.items[] | select(.metadata.generateName == "web-" and .metadata.deletionTimestamp == null)] | length < 3'
