. /opt/orrery/lesson.sh
check 'Pod web has the label tier=frontend' saying 'Its labels are: \(.metadata.labels | words)' \
  equals frontend pod/web .metadata.labels.tier -n shop
check 'Pod web has an owner annotation' prints . field pod/web .metadata.annotations.owner -n shop
