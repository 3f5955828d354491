. /opt/orrery/claim-gpu.sh
check 'train asks for 3 replicas' equals 3 deployment/train .spec.replicas
check 'Two of its pods have a GPU each' using 2 2
check 'The third waits for a device' saying 'No pod of train is Pending for lack of a device' \
  prints 'cannot allocate all claims' kubectl get pods -l app=train -o 'jsonpath={.items[*].status.conditions[*].message}'
