. /opt/orrery/lesson.sh
check 'green has a quarter of the 4 pods' rolled_out deployment/green 1
check 'blue has the others' rolled_out deployment/blue 3
for name in blue green; do guard "$name keeps its image" unchanged deployments/$name ..image; done
