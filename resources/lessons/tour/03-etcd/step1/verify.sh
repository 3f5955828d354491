. /opt/orrery/lesson.sh
check 'ConfigMap greeting is stored' equals hello configmap/greeting .data.text
revision=$(field configmap/greeting .metadata.resourceVersion 2>/dev/null)
check 'You named its revision' answered "$revision" \
  'Read the row Revision, in the column of greeting'
