/** The labels of kubeadm's mark-control-plane phase. */
export const roleLabels = {
  'node-role.kubernetes.io/control-plane': '',
  'node.kubernetes.io/exclude-from-external-load-balancers': '',
}

export const controlPlaneTaint = { effect: 'NoSchedule', key: 'node-role.kubernetes.io/control-plane' }
