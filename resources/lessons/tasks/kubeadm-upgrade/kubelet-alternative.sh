apt-get install -y --allow-change-held-packages kubelet=1.37.0-1.1 kubectl=1.37.0-1.1
systemctl stop kubelet
systemctl daemon-reload
systemctl start kubelet
kubectl patch node controlplane -p '{"spec":{"unschedulable":false}}'
