. /opt/orrery/claim-gpu.sh
check 'The template one-gpu exists' field resourceclaimtemplate/one-gpu .metadata.name
check 'The pods of train claim from it' claims resourceClaimTemplateName one-gpu
check 'train has 2 ready, up-to-date replicas' rolled_out deployment/train 2
