. /opt/orrery/claim-gpu.sh
check 'The container names its claim' conforms deployment/train 'must(main.resources.claims; "has no `resources.claims` in container `\(main.name)` yet. Add it, with the name `\(pod.resourceClaims[0].name // "gpu")`")'
check 'train has 2 ready, up-to-date replicas' rolled_out deployment/train 2
check 'Each container has a GPU of its own' using 2 2
guard 'The pods of train claim from the template one-gpu' claims resourceClaimTemplateName one-gpu
