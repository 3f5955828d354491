kubectl patch validatingadmissionpolicy internal-services --type=json \
  -p '[{"op": "add", "path": "/spec/matchConstraints/resourceRules/0/operations/-", "value": "UPDATE"}]'
