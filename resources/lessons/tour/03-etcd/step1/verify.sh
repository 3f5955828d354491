. /opt/orrery/lesson.sh
check 'ConfigMap greeting is stored' equals hello configmap/greeting .data.text
# A later change, such as a label, gives it a second revision.
revisions=$(etcdctl get /registry/configmaps/default/greeting --keys-only -w json --command-timeout=1s 2>/dev/null |
  jq -r '.kvs[0]? | values | "\(.create_revision)|\(.mod_revision)"')
check 'You named its revision' answered "(revision )?(${revisions:-^$})" \
  'Read the row Revision, in the column of greeting'
