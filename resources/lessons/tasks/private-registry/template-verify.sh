. /opt/orrery/registry.sh
pod() { satisfies deployment/invoices ".spec.template.spec | $1" -n billing; }
check 'The pod template names registry-login' \
  saying 'The pod template of invoices has these imagePullSecrets: \([.spec.template.spec.imagePullSecrets[]?.name] | words)' \
  pod 'any(.imagePullSecrets[]?; .name == "registry-login")'
check 'The Deployment has 2 ready replicas' rolled_out deployment/invoices 2 -n billing
guard 'The Secret still has the login' has_login
guard 'It still uses the private image' \
  saying 'Deployment invoices has the image \(.spec.template.spec.containers[0].image). Set localhost:5001/billing/invoices:2.0 again' \
  pod '.containers[0].image == "localhost:5001/billing/invoices:2.0"'
guard 'The registry still demands a password' is_private
