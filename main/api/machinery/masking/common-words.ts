/** Words of Kubernetes, of errors and of configuration files. One of them says nothing about the value that has it. */
export const commonWords: ReadonlySet<string> = new Set(
  `access account address admin admission after annotation application apps authentication authority authorization
  available backend backup because before begin binding bootstrap cache cannot certificate change changed claim client
  cluster command condition config configmap configuration connect connection container context control controller
  create created credential cronjob current daemonset data database debug default delete deleted deployment
  description development directory disabled docker domain enabled endpoint endpointslice environment error event
  example failed failing failure false field file from frontend gateway generated generic host hostname http https
  identity image info ingress instance internal invalid kind kube kubeadm kubeconfig kubectl kubelet kubernetes label
  latest limit liveness local localhost logging login manager memory message metadata metrics missing mongo mongodb
  monitoring mysql name namespace network networkpolicies networkpolicy nginx node object operator password path pending permission placeholder
  plane policy port postgres postgresql private probe production protocol proxy public rabbitmq readiness ready redis registry
  release replica replicaset request required resource response restart revision role root running runtime scheduler
  secret security selector server service serviceaccount session setting spec staging standard started statefulset status
  storage system target template test that this timeout token true type unknown update user username value variable
  version volume waiting warning webhook which with without worker`.split(/\s+/),
)
