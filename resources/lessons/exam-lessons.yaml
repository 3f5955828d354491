# The lessons that teach each exam task. A point leads to the lesson whose pattern matches its text, or else to the first.
admission-rules:
  tasks/admission-policy:
ambassador-proxy:
  tasks/log-sidecar:
  tasks/configure-app: ^The ConfigMap|has the Secret
app-storage:
  tasks/dynamic-volume:
  tasks/rolling-update: ^An update
  repairs/read-only-root: ^/cache
baseline-namespace:
  tasks/pod-security-rollout:
  tasks/restricted-pod: ^census
batch-work:
  tasks/scheduled-job:
  tasks/job-failures: ^Each run
  tasks/indexed-job: ^reindex
  tasks/workload-kinds: DaemonSet
blocked-workloads:
  repairs/controller-manager:
  tasks/restricted-pod: passes admission
  tasks/inspect-workloads: ^failure.log
  repairs/crash-loop: ^billing has
broken-ingress:
  repairs/ingress:
  tasks/edge-tls: certificate|HTTPS
  tasks/ingress-protect: password
canary-route:
  tasks/gateway-routes:
  tasks/canary-release: Service of its own
certificate-renewal:
  repairs/expired-certificate:
  tasks/user-access: kubeconfig
  tasks/kubeadm-install: join.sh
chart-templates:
  tasks/helm-chart:
class-changes:
  tasks/dynamic-volume:
  repairs/released-volume: that policy too
  tasks/volume-snapshot: ^The snapshot
container-privileges:
  tasks/harden-container:
  tasks/restricted-pod: seccomp|own users
control-plane-outage:
  repairs/api-server:
  repairs/controller-manager: controller manager|^dispatch
  repairs/scheduler: scheduler
custom-reports:
  tasks/custom-resource:
  tasks/service-account: report-runner
deprecation-warnings:
  tasks/removed-apis:
  tasks/restricted-pod: seccomp
  tasks/scheduled-job: runs at
  tasks/topology-spread: zone label
  tasks/custom-resource: Berth|^crd.txt
dns-outage:
  repairs/coredns:
  repairs/kubelet-config: ^The kubelet
  tasks/custom-dns: ^Only queries
dns-settings:
  tasks/custom-dns:
egress-allowlist:
  tasks/default-deny:
elastic-service:
  tasks/autoscale:
  tasks/health-probes: liveness
  tasks/first-deployment: ^A Deployment
  tasks/rolling-update: ^Its updates
etcd-rollback:
  tasks/etcd-backup:
extend-crd:
  tasks/crd-versions:
  tasks/custom-resource: ^The Queue .* has
  repairs/role-rules: ^The operator
fit-quota:
  tasks/namespace-quota:
  repairs/quota: ^grades|^Each reserves
  tasks/qos-classes: QoS
four-dead-services:
  repairs/target-port:
  repairs/service-selector: ^menu|^prices
gateway-two-sites:
  tasks/gateway-https:
  tasks/reference-grant: is granted
graceful-shutdown:
  tasks/rehearse:
  tasks/health-probes: ready only once
  questions/command-and-args: main process
ha-upgrade:
  tasks/kubeadm-upgrade:
  tasks/etcd-backup: snapshot
helpdesk-roles:
  tasks/user-access:
  repairs/role-rules: ^noor|^uptime
helper-containers:
  tasks/log-sidecar:
  repairs/init-container: ^render
image-entry-points:
  tasks/build-image:
  questions/command-and-args: ^The pod
ingress-paths:
  tasks/ingress-routes:
ingress-rewrites:
  tasks/ingress-routes:
  tasks/ingress-canary: with the header
ingress-to-route:
  tasks/migrate-to-gateway:
  tasks/gateway-routes: canary
init-sequence:
  repairs/init-container:
  tasks/log-sidecar: read-only
job-failure-rules:
  tasks/job-failures:
  tasks/indexed-job: ^backfill|^recount|^regions
join-worker:
  tasks/kubeadm-install:
  tasks/dedicated-node: the taint
killed-and-evicted:
  repairs/memory-limit:
  tasks/qos-classes: evicted|disk limits|Guaranteed
kubelet-identity:
  repairs/kubelet-config:
  repairs/node-credentials: authenticates|rotated
  tasks/kubelet-access: reads the log
layered-values:
  tasks/helm-release:
  tasks/helm-chart: ^The chart|^The pod template|^dist|^preview
live-config:
  tasks/configure-app:
  questions/configmap-change: follows the ConfigMap|immutable
local-volumes:
  tasks/static-volume:
  tasks/dynamic-volume: ^The class
  tasks/log-sidecar: emptyDir
lock-down:
  tasks/restricted-pod:
  tasks/pod-security-rollout: ^The namespace
  tasks/harden-container: read-only|capabilities
  tasks/token-mounts: without a token
log-evidence:
  tasks/inspect-workloads:
  repairs/init-container: ^blocked.log
misfiring-probes:
  repairs/readiness-probe:
  tasks/health-probes: liveness|its file|self-test
move-claim:
  repairs/released-volume:
moving-backends:
  questions/endpoints:
  repairs/service-selector: ^billing
  questions/headless-service: ^cache|DNS name
no-shell:
  tasks/debug-containers:
node-headroom:
  tasks/node-pressure:
  repairs/node-maintenance: taint|^caster
node-interfaces:
  tour/build-4-runtime:
  tour/07-runtime: ^crictl|^runtime.txt
old-manifests:
  tasks/removed-apis:
  tasks/ingress-routes: Ingress|its class
  tasks/autoscale: Autoscaler
optional-component:
  tasks/kustomize-overlay:
ordinal-claims:
  tasks/workload-kinds:
  repairs/released-volume: restored data|unused claims
overlay-release:
  tasks/kustomize-overlay:
packaged-components:
  tasks/helm-release:
  tasks/helm-chart: ^chart.yaml
  tasks/kustomize-overlay: overlay|^Its objects
partial-mounts:
  tasks/configure-app:
  tasks/static-volume: ^site|on the claim
pending-claims:
  tasks/static-volume:
  repairs/released-volume: ^minutes|outlive|reserved
pod-placement:
  tasks/topology-spread:
  tasks/priority-class: PriorityClass
  tasks/affinity: required rule
  tasks/dedicated-node: tolerations
  repairs/scheduler: static pod
policy-chain:
  repairs/network-policy:
  tasks/default-deny: resolves names
preview-cutover:
  tasks/canary-release:
  tasks/expose-deployment: node port
probe-tuning:
  tasks/health-probes:
  repairs/slow-start: startup probe
projected-tokens:
  tasks/token-mounts:
  tasks/revoke-token: ^deployer.token|revoked
pull-credentials:
  tasks/private-registry:
reach-backend:
  repairs/network-policy:
  repairs/service-selector: ^Service records
  tasks/default-deny: ^portal-egress|by name
  tasks/expose-deployment: node port|each client
release-history:
  tasks/rolling-update:
  tasks/configure-app: feed-v2|Secret
release-recovery:
  repairs/helm-upgrade:
  tasks/helm-release: ^good-values
repair-dockerfile:
  tasks/build-image:
resize-in-place:
  tasks/resize-pod:
  tasks/qos-classes: ^pods.txt|is Guaranteed
retire-worker:
  tasks/disruption-budget:
  tasks/kubeadm-install: ^kubeadm|CNI
  repairs/scheduler: static pod
right-size:
  questions/requests-or-limits:
  tasks/inspect-workloads: ^largest.txt
  repairs/cpu-requests: idle
  tasks/qos-classes: ^besteffort.txt
  tasks/resize-pod: ^solver
rotate-secrets:
  tasks/configure-app:
  tasks/ingress-routes: TLS Secret
  questions/configmap-change: were replaced
service-kinds:
  tasks/expose-deployment:
  questions/headless-service: DNS names
  questions/endpoints: outside server
service-outage:
  repairs/target-port:
  tasks/isolate-pods: ^The policy
  tour/08-kube-proxy: ^kube-proxy
settings-secrets:
  tasks/configure-app:
shared-gateway:
  tasks/migrate-to-gateway:
  tasks/gateway-routes: ^Other requests
ship-image:
  tasks/build-image:
silent-logs:
  tasks/log-sidecar:
  tasks/configure-app: ^worker logs
staged-updates:
  tasks/workload-kinds:
  tasks/rolling-update: previous image
stale-services:
  tour/08-kube-proxy:
  repairs/role-binding: the rights
  repairs/controller-manager: ^The controller
stalled-rollout:
  tasks/rolling-update:
  repairs/quota: ^Updates add no pod
  repairs/readiness-probe: readiness probe
stateful-members:
  tasks/workload-kinds:
  questions/headless-service: by name|have names
storage-tiers:
  tasks/dynamic-volume:
  tasks/namespace-quota: quota
  tasks/workload-kinds: own claim|retention
team-access:
  tasks/user-access:
  repairs/role-rules: ^publisher|^workload-operator
tier-policies:
  tasks/isolate-pods:
  tasks/default-deny: by default|DNS
traffic-shift:
  tasks/canary-release:
triage-pods:
  tasks/inspect-workloads:
  repairs/secret-key: ^mailer
  tasks/debug-containers: debug container
uneven-traffic:
  tasks/expose-deployment:
  repairs/readiness-probe: /ready|ready pods
usage-report:
  tasks/inspect-workloads:
  repairs/role-binding: ^metrics-server
webhook-deadlock:
  tasks/admission-webhook:
  questions/stuck-terminating: ^metering
worker-outage:
  repairs/kubelet-config:
  repairs/node-maintenance: runtime
workload-identity:
  tasks/service-account:
  tasks/token-mounts: mounts no|projected
  tasks/revoke-token: ^courier.token|leaked
wrong-names:
  questions/service-in-other-namespace:
