. /opt/orrery/lesson.sh
pod() { satisfies deployment/invoices ".spec.template.spec | $1" -n billing; }
check 'registry-login holds credentials for localhost:5001' satisfies secret/registry-login \
  '.type == "kubernetes.io/dockerconfigjson" and (.data[".dockerconfigjson"] | @base64d | contains("localhost:5001"))' -n billing
check 'The pod template names it' pod 'any(.imagePullSecrets[]?; .name == "registry-login")'
check 'The Deployment has 2 ready replicas' rolled_out deployment/invoices 2 -n billing
guard 'It still uses the private image' pod '.containers[0].image == "localhost:5001/billing/invoices:2.0"'
guard 'The registry still demands a password' prints '^401$' curl -s -m 2 -o /dev/null -w '%{http_code}' localhost:5001/v2/
