. /opt/orrery/lesson.sh
check 'api has 1 ready replica' rolled_out deployment/api 1
check 'web is gone' saying 'The Deployment web still exists, with replicas set to \(.spec.replicas). Delete the Deployment itself' \
  equals '' deployment/web .metadata.name --ignore-not-found
