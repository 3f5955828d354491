. /opt/orrery/lesson.sh
forget_history
