repairs/api-server/task.md:
  api-server-down: Diagnose an API server that is down
repairs/controller-manager/task.md:
  controller-manager-down: Diagnose the controller manager
  disabled-controllers: Find a controller that is switched off
repairs/scheduler/task.md:
  scheduler-down: Diagnose the scheduler
  static-pods: Run or move a static pod
repairs/expired-certificate/task.md:
  renew-certificates: Check and renew kubeadm's certificates
  restart-static-pod: Restart a control-plane component
tasks/user-access/step3/task.md:
  kubeadm-user-kubeconfig: Issue a user's kubeconfig with kubeadm
repairs/kubelet-config/task.md:
  kubelet-down: Diagnose a kubelet that does not report
  kubelet-settings: Change a kubelet's settings
tasks/kubelet-access/task.md:
  kubelet-client-ca: Let the API server reach a kubelet
repairs/node-credentials/task.md:
  kubelet-bootstrap: Replace a kubelet's client certificate
repairs/node-maintenance/task.md:
  runtime-down: Diagnose a container runtime
  node-services-at-boot: Start a node's services at boot
  crictl-endpoint: Point crictl at the runtime
  switch-runtime: Install and switch to another runtime
tasks/kubeadm-install/cni.md:
  cni-configuration: Repair a node's CNI configuration
  cni-plugins: CNI plugins and host ports
  calico-install: Install Calico with its operator
  calico-ip-pool: Choose Calico's IP pool
tasks/kubeadm-install/forwarding.md:
  persistent-sysctl: Set kernel parameters that survive a reboot
tasks/kubeadm-install/join.md:
  disable-swap: Switch swap off for good
  join-command: Join a worker with a bootstrap token
  revoke-bootstrap-token: Revoke a bootstrap token
  remove-node: Remove a node from the cluster
tasks/kubeadm-upgrade/control-plane.md:
  upgrade-control-plane: Upgrade each control-plane node
tasks/kubeadm-upgrade/kubelet.md:
  upgrade-kubelet: Upgrade a kubelet on a drained node
tasks/disruption-budget/drain.md:
  drain-within-budget: Drain a node when a budget blocks it
  move-bare-pod: Move a pod that has no controller
tasks/etcd-backup/step1/task.md:
  etcd-snapshot: Save a snapshot of etcd
tasks/etcd-backup/unpack/task.md:
  etcd-revisions: Snapshot revisions, and bumping them
tasks/etcd-backup/step2/task.md:
  etcd-restore: Restore etcd into a new directory
  etcd-keep-newer-objects: Keep newer objects across a restore
tasks/node-pressure/step1/task.md:
  disk-pressure: End disk pressure, and delete evicted pods
tasks/node-pressure/step2/task.md:
  node-allocatable: Reserved resources and eviction thresholds
tasks/dedicated-node/task.md:
  node-taints: Label, taint and untaint a node
tasks/dedicated-node/tolerate.md:
  tolerations: Tolerate the taints of nodes
tasks/dedicated-node/select.md:
  node-rejects-pods: Find why a Ready node gets no pods
tasks/topology-spread/spread.md:
  zone-spread: Spread replicas strictly across zones
tasks/priority-class/preempt.md:
  priority-and-preemption: Give pods a PriorityClass
tasks/affinity/together.md:
  pod-affinity: Run a pod with or away from another
