. /opt/orrery/assemble.sh
check 'The scheduler leads' saying 'No scheduler holds the Lease' prints . field lease/kube-scheduler .spec.holderIdentity -n kube-system
check 'Both pods of web are ready' rolled_out deployment/web 2
