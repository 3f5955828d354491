# Name the kubeconfig that exists and is mounted into the pod. The kubelet then restarts the static pod.
sed -i 's|controllers.conf|controller-manager.conf|' /etc/kubernetes/manifests/kube-controller-manager.yaml
