. /opt/orrery/lesson.sh
check 'Deployment api has 2 ready replicas' rolled_out deployment/api 2
