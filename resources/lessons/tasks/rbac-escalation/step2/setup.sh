set -e
kubeadm kubeconfig user --client-name helpdesk > /root/helpdesk.conf
cp /root/helpdesk.conf /opt/orrery/helpdesk.conf
kubectl create clusterrole helpdesk --verb=impersonate --resource=users,groups,serviceaccounts
kubectl create clusterrolebinding helpdesk --clusterrole=helpdesk --user=helpdesk
