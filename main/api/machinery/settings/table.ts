/** Which settings are simulated. Whatever is not listed gives a "not simulated" warning. This table also generates
 *  docs/settings.md: run `npm run docs` after changing it. */

/** Lists are separated by white space. An entry is a `--flag` or a `field.path`, and covers the fields below it.
 *  `*` matches any text. */
export interface ComponentSettings {
  /** Settings that are simulated with any value. */
  readonly simulated: string
  /** `name=value|value`: only these values are accepted without a warning. `<lab>` follows the node's pod CIDR. */
  readonly fixed: string
  /** Flags whose files must be readable in the container, or the component exits. */
  readonly files?: string
  /** Whether `false` and `0` in a field that is not `fixed` mean the same as leaving it out. */
  readonly zeroIsUnset?: boolean
}

const simulatedCapabilities = `ALL CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER KILL NET_ADMIN NET_BIND_SERVICE NET_RAW
  SETGID SETUID SYS_ADMIN SYS_CHROOT SYS_PTRACE SYS_TIME`

const servingFiles = '--client-ca-file --requestheader-client-ca-file --tls-cert-file --tls-private-key-file'
const delegationFiles = '--authentication-kubeconfig --authorization-kubeconfig'
const serving = `${delegationFiles} --bind-address --client-ca-file --master --tls-cert-file --tls-private-key-file`
const delegation = (file: string): string =>
  `--authentication-kubeconfig=/etc/kubernetes/${file} --authorization-kubeconfig=/etc/kubernetes/${file}`
const ociRuntime = (name: string): string =>
  `*.${name}.runtime_path=/usr/libexec/crio/${name} *.${name}.runtime_root=/run/${name}
  *.${name}.monitor_path=/usr/libexec/crio/conmon`

const table = {
  etcd: {
    simulated: `--advertise-client-urls --cert-file --client-cert-auth --data-dir --election-timeout --force-new-cluster
      --heartbeat-interval --initial-advertise-peer-urls --initial-cluster --initial-cluster-state
      --initial-cluster-token --key-file --listen-client-urls --listen-metrics-urls --listen-peer-urls --max-learners
      --name --peer-cert-file --peer-client-cert-auth --peer-key-file --peer-trusted-ca-file --pre-vote
      --quota-backend-bytes --snapshot-catchup-entries --strict-reconfig-check --trusted-ca-file
      --watch-progress-notify-interval --config-file`,
    fixed: '--feature-gates=InitialCorruptCheck=true --snapshot-count=10000',
    files: '--cert-file --key-file --trusted-ca-file --peer-cert-file --peer-key-file --peer-trusted-ca-file',
  },
  'kube-apiserver': {
    simulated: `--admission-control-config-file --advertise-address --anonymous-auth --api-audiences --audit-log-maxage
      --audit-log-maxbackup --audit-log-maxsize --audit-log-path --audit-policy-file --audit-webhook-batch-buffer-size
      --audit-webhook-batch-max-size --audit-webhook-batch-max-wait --audit-webhook-config-file --audit-webhook-mode
      --authentication-* --authorization-* --bind-address --cert-dir --client-ca-file --disable-admission-plugins
      --enable-admission-plugins --enable-bootstrap-token-auth --kubelet-preferred-address-types
      --enable-priority-and-fairness --encryption-provider-config --encryption-provider-config-automatic-reload
      --etcd-cafile --etcd-certfile --etcd-keyfile --etcd-servers --kubelet-certificate-authority
      --kubelet-client-certificate --kubelet-client-key --max-mutating-requests-inflight --max-requests-inflight
      --oidc-* --proxy-client-cert-file --proxy-client-key-file --requestheader-client-ca-file --secure-port
      --service-account-issuer --service-account-key-file --service-account-signing-key-file --service-node-port-range
      --allow-privileged --service-cluster-ip-range --shutdown-delay-duration --tls-cert-file --tls-private-key-file --token-auth-file`,
    fixed: `--audit-log-format=json --event-ttl=1h|1h0m0s
      --requestheader-allowed-names=front-proxy-client
      --requestheader-extra-headers-prefix=X-Remote-Extra- --requestheader-group-headers=X-Remote-Group
      --requestheader-username-headers=X-Remote-User`,
    files: `${servingFiles} --egress-selector-config-file --etcd-cafile --etcd-certfile --etcd-keyfile
      --kubelet-certificate-authority --kubelet-client-certificate --kubelet-client-key --peer-ca-file
      --proxy-client-cert-file --proxy-client-key-file --service-account-key-file --service-account-signing-key-file
      --tracing-config-file`,
  },
  'kube-controller-manager': {
    simulated: `--allocate-node-cidrs --cluster-cidr --cluster-signing-cert-file --cluster-signing-duration
      --cluster-signing-key-file --concurrent-*-syncs --controllers --horizontal-pod-autoscaler-* --kube-api-burst
      --kube-api-qps --kubeconfig --leader-elect --node-cidr-mask-size --node-cidr-mask-size-ipv4
      --node-monitor-grace-period --node-startup-grace-period --root-ca-file --secure-port
      --service-account-private-key-file --terminated-pod-gc-threshold --use-service-account-credentials
      --service-cluster-ip-range ${serving}`,
    fixed: `--cloud-provider=external --cluster-name=* --concurrent-service-syncs=1
      --requestheader-client-ca-file=/etc/kubernetes/pki/front-proxy-ca.crt`,
    files: `${servingFiles} ${delegationFiles} --cluster-signing-*-file --root-ca-file
      --service-account-private-key-file`,
  },
  'kube-scheduler': {
    simulated: `--config --kube-api-burst --kube-api-qps --kubeconfig --leader-elect --secure-port ${serving}
      --simulator-annotations clientConnection.burst clientConnection.kubeconfig clientConnection.qps
      --leader-elect-resource-name --leader-elect-resource-namespace
      leaderElection.resourceName leaderElection.resourceNamespace
      leaderElection.leaderElect percentageOfNodesToScore podInitialBackoffSeconds podMaxBackoffSeconds profiles`,
    fixed: '',
    files: `${servingFiles} ${delegationFiles} --config`,
  },
  'cloud-controller-manager': {
    simulated: '--cluster-cidr --kube-api-burst --kube-api-qps --kubeconfig',
    fixed: `${delegation('cloud-controller-manager.conf')} --bind-address=127.0.0.1|0.0.0.0 --cloud-provider=orrery
      --cluster-name=* --configure-cloud-routes=true --leader-elect=true`,
    files: `${servingFiles} ${delegationFiles} --cloud-config`,
  },
  kubelet: {
    simulated: `--bootstrap-kubeconfig --cert-dir --client-ca-file --config --cpu-manager-policy --eviction-*
      --image-gc-* --kube-reserved --kubeconfig --max-pods --memory-manager-policy --pod-max-pids --pods-per-core
      --reserved-cpus --resolv-conf --seccomp-default --system-reserved --tls-cert-file --tls-private-key-file
      --topology-manager-policy --topology-manager-scope allowedUnsafeSysctls authentication.x509.clientCAFile
      clusterDNS clusterDomain cpuManagerPolicy crashLoopBackOff.maxContainerRestartPeriod evictionHard
      evictionMaxPodGracePeriod evictionMinimumReclaim evictionPressureTransitionPeriod evictionSoft
      evictionSoftGracePeriod imageGCHighThresholdPercent imageGCLowThresholdPercent imageMinimumGCAge kubeReserved
      maxPods memoryManagerPolicy mergeDefaultEvictionSettings nodeStatusMaxImages podPidsLimit podsPerCore
      registerWithTaints reservedMemory reservedSystemCPUs resolvConf seccompDefault serverTLSBootstrap
      shutdownGracePeriodByPodPriority shutdownGracePeriodCriticalPods systemReserved tlsCertFile tlsPrivateKeyFile
      topologyManagerPolicy topologyManagerScope shutdownGracePeriod --fail-swap-on failSwapOn --event-burst --event-qps
      --kube-api-burst --kube-api-qps --registry-burst --registry-qps eventBurst eventRecordQPS kubeAPIBurst kubeAPIQPS
      registryBurst registryPullQPS --anonymous-auth --authentication-token-webhook --authorization-mode
      --read-only-port authentication.anonymous.enabled authentication.webhook.enabled authorization.mode readOnlyPort
      --address --allowed-unsafe-sysctls --cluster-dns --cluster-domain --config-dir --container-runtime-endpoint
      --enable-server --healthz-bind-address --healthz-port --hostname-override --node-ip --node-labels
      --pod-manifest-path --port --provider-id --register-node --register-with-taints --rotate-certificates
      --rotate-server-certificates --runtime-request-timeout address containerRuntimeEndpoint enableServer
      healthzBindAddress healthzPort port providerID registerNode rotateCertificates runtimeRequestTimeout
      staticPodPath`,
    fixed: `--cgroup-driver=systemd --cloud-provider=|external --root-dir=/var/lib/kubelet cgroupDriver=systemd
      logging.format=text logging.*=0 memorySwap.swapBehavior=NoSwap`,
  },
  'kube-proxy': {
    simulated: `--cluster-cidr --config --healthz-bind-address --hostname-override --ipvs-scheduler --kube-api-burst
      --kube-api-qps --kubeconfig --master --metrics-bind-address --proxy-mode clientConnection.burst
      clientConnection.kubeconfig clientConnection.qps clusterCIDR healthzBindAddress hostnameOverride ipvs.scheduler
      metricsBindAddress mode`,
    fixed: '--bind-address=0.0.0.0 bindAddress=0.0.0.0 iptables.localhostNodePorts=true',
    files: '--config',
    zeroIsUnset: true,
  },
  containerd: {
    simulated: '--address --config grpc.address plugins.*.cni.bin_dir plugins.*.cni.bin_dirs plugins.*.cni.conf_dir',
    fixed: `version=2|3 root=/var/lib/containerd state=/run/containerd plugins.*.snapshotter=overlayfs
      --log-level=info --root=/var/lib/containerd --state=/run/containerd
      plugins.*.pinned_images.sandbox=registry.k8s.io/pause:3.10.1 plugins.*.default_runtime_name=runc
      plugins.*.runtimes.runc.runtime_type=io.containerd.runc.v2 plugins.*.runc.options.SystemdCgroup=true
      disabled_plugins=cri|io.containerd.grpc.v1.cri|io.containerd.cri.v1.runtime|io.containerd.cri.v1.images`,
    zeroIsUnset: true,
  },
  'cri-o': {
    simulated: 'crio.network.network_dir crio.network.plugin_dirs',
    fixed: `crio.image.signature_policy=/etc/crio/policy.json crio.runtime.default_runtime=crun
      crio.runtime.cgroup_manager=systemd ${ociRuntime('crun')} ${ociRuntime('runc')}
      unqualified-search-registries=docker.io,quay.io policy.default={"type":"insecureAcceptAnything"}`,
  },
  docker: {
    simulated: '',
    fixed: 'exec-opts=native.cgroupdriver=systemd log-driver=json-file log-opts.max-size=100m storage-driver=overlay2',
  },
  cni: {
    simulated: 'capabilities.portMappings name',
    fixed: `cniVersion=0.3.*|0.4.0|1.0.0|1.1.0 delegate.hairpinMode=true delegate.isDefaultGateway=true
      ipam.dataDir=/run/cni-ipam-state ipam.ranges=<lab> ipam.routes=<lab> ipam.subnet=<lab> ipam.type=host-local
      mtu=1500 type=ptp|flannel|portmap|loopback`,
    zeroIsUnset: true,
  },
  'cni-bridge': {
    simulated: `bridge forceAddress hairpinMode ipMasq ipam.gateway ipam.rangeEnd ipam.rangeStart ipam.ranges
      ipam.routes ipam.subnet isDefaultGateway isGateway name promiscMode`,
    fixed: 'cniVersion=0.2.0|0.3.*|0.4.0|1.0.0|1.1.0 ipam.type=host-local mtu=1500 type=bridge|ptp',
    zeroIsUnset: true,
  },
  coredns: {
    simulated: `--conf cache cache/disable errors forward forward/except forward/max_concurrent forward/next
      forward/policy health health/lameduck hosts hosts/fallthrough hosts/reload hosts/ttl kubernetes
      kubernetes/fallthrough kubernetes/ttl log log/class loop prometheus ready rewrite rewrite/* template template/*`,
    fixed: `kubernetes/pods=insecure|disabled loadbalance=|round_robin reload=|30s`,
  },
  pod: {
    simulated: `securityContext.allowPrivilegeEscalation securityContext.fsGroup securityContext.fsGroupChangePolicy
      securityContext.privileged securityContext.readOnlyRootFilesystem securityContext.runAsGroup
      securityContext.runAsNonRoot securityContext.runAsUser securityContext.supplementalGroups
      securityContext.supplementalGroupsPolicy securityContext.capabilities.drop
      securityContext.appArmorProfile.type securityContext.seccompProfile.type hostPID shareProcessNamespace
      targetContainerName`,
    fixed: `hostUsers=true securityContext.procMount=Default
      securityContext.capabilities.add=${simulatedCapabilities.replace(/\s+/g, '|')}`,
    zeroIsUnset: true,
  },
} satisfies Record<string, ComponentSettings>

export type SettingsOwner = keyof typeof table
export const settingsTable: Readonly<Record<SettingsOwner, ComponentSettings>> = table
