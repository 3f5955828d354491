. /opt/orrery/claim-gpu.sh
is_created() { kubectl get resourceclaimtemplate/one-gpu || found 'There is no ResourceClaimTemplate `one-gpu` yet. Run `kubectl apply -f one-gpu.yaml`'; }
check 'The template one-gpu exists' is_created
check 'The pods of train claim from it' claims resourceClaimTemplateName one-gpu
check 'train has 2 ready, up-to-date replicas' rolled_out deployment/train 2
