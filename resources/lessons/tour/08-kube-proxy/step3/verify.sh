. /opt/orrery/lesson.sh
check 'Service web still responds' responds web 80
check 'Service new exists' kubectl get service new
check 'Service new does not respond' saying 'It responds, so kube-proxy was running when it was created' not responds new 80
