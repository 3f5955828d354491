. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'The rollout has begun' sizes '.["nginx:1.27"] > 0'
