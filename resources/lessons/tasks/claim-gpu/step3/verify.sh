. /opt/orrery/claim-gpu.sh
check 'train asks for 3 replicas' conforms deployment/train 'must(.spec.replicas == 3; "has `replicas: \(.spec.replicas)`. Scale it to 3")'
check 'Two of its pods have a GPU each' using 2 2
check 'The third waits for a device' saying 'No pod of `train` is Pending for lack of a device. Scale `train` to 3, and leave the nodes as they are' \
  prints 'cannot allocate all claims' kubectl get pods -l app=train -o 'jsonpath={.items[*].status.conditions[*].message}'
