. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
answer_when sizes 'with_entries(.key |= image_name) | .["nginx:1.26"] < 3'
check 'The rollout has ended' sizes 'with_entries(.key |= image_name) | .["nginx:1.27"] == 3 and .["nginx:1.26"] == 0'
