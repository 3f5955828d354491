. /opt/orrery/claim-gpu.sh
check 'The pods of train name the claim shared-gpu' claims resourceClaimName shared-gpu
check 'shared-gpu is reserved for 3 pods' conforms resourceclaim/shared-gpu \
  '.status.reservedFor | must(length >= 3; "is reserved for \(length) of the 3 pods")'
check 'train has 3 ready, up-to-date replicas' rolled_out deployment/train 3
check 'Its 3 containers have the same GPU' using 3 1
