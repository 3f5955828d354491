import { componentFlag, type FlagTable, servingFlagLifetimes } from '../../../api/machinery/command-line.ts'

/** kube-apiserver's flags by value type, with their defaults. List defaults are in brackets. */
const names = {
  bool: `aggregator-reject-forwarding-redirect=true allow-privileged=false anonymous-auth=true audit-log-batch-throttle-enable=false audit-log-compress=false
    audit-log-truncate-enabled=false audit-webhook-batch-throttle-enable=true audit-webhook-truncate-enabled=false contention-profiling=false disable-http2-serving=false
    emulation-forward-compatible=false enable-aggregator-routing=false enable-bootstrap-token-auth=false enable-garbage-collector=true enable-logs-handler=false
    enable-priority-and-fairness=true encryption-provider-config-automatic-reload=false help=false log-json-split-stream=false log-text-split-stream=false
    permit-address-sharing=false permit-port-sharing=false profiling=true runtime-config-emulation-forward-compatible=false
    service-account-extend-token-expiration=true service-account-lookup=true shutdown-send-retry-after=false version=false watch-cache=true`,
  int: `apiserver-count=1 audit-log-batch-buffer-size=10000 audit-log-batch-max-size=1 audit-log-batch-throttle-burst=0 audit-log-maxage=366 audit-log-maxbackup=100
    audit-log-maxsize=100 audit-log-truncate-max-batch-size=10485760 audit-log-truncate-max-event-size=102400 audit-webhook-batch-buffer-size=10000
    audit-webhook-batch-max-size=400 audit-webhook-batch-throttle-burst=15 audit-webhook-truncate-max-batch-size=10485760 audit-webhook-truncate-max-event-size=102400
    default-not-ready-toleration-seconds=300 default-unreachable-toleration-seconds=300 default-watch-cache-size=100 delete-collection-workers=1
    http2-max-streams-per-connection=0 kubelet-port=10250 kubelet-read-only-port=10255 kubernetes-service-node-port=0 lease-reuse-duration-seconds=60
    max-connection-bytes-per-sec=0 max-mutating-requests-inflight=200 max-requests-inflight=400 min-request-timeout=1800 secure-port=6443 v=0`,
  duration: `audit-log-batch-max-wait=0s audit-webhook-batch-initial-backoff=10s audit-webhook-batch-max-wait=30s audit-webhook-initial-backoff=10s
    authentication-token-webhook-cache-ttl=2m0s authorization-webhook-cache-authorized-ttl=5m0s authorization-webhook-cache-unauthorized-ttl=30s
    coordinated-leadership-lease-duration=15s coordinated-leadership-renew-deadline=10s coordinated-leadership-retry-period=2s etcd-compaction-interval=5m0s
    etcd-count-metric-poll-period=1m0s etcd-db-metric-poll-interval=30s etcd-healthcheck-timeout=2s etcd-readycheck-timeout=2s event-ttl=1h0m0s kubelet-timeout=5s
    livez-grace-period=0s log-flush-frequency=5s request-timeout=1m0s service-account-max-token-expiration=0s shutdown-delay-duration=0s
    shutdown-watch-termination-grace-period=0s storage-initialization-timeout=1m0s`,
  float: 'audit-log-batch-throttle-qps=0 audit-webhook-batch-throttle-qps=10 goaway-chance=0',
  ip: 'advertise-address bind-address=0.0.0.0',
  pair: 'oidc-required-claim',
  text: `admission-control-config-file admission-control=[] allow-metric-labels-manifest allow-metric-labels=[] api-audiences=[]
    audit-log-format=json audit-log-mode=blocking audit-log-path audit-log-version=audit.k8s.io/v1 audit-policy-file
    audit-webhook-config-file audit-webhook-mode=batch audit-webhook-version=audit.k8s.io/v1 authentication-config authentication-token-webhook-config-file
    authentication-token-webhook-version=v1beta1 authorization-config authorization-mode=[] authorization-policy-file authorization-webhook-config-file
    authorization-webhook-version=v1beta1 cert-dir=/var/run/kubernetes client-ca-file cors-allowed-origins=[] debug-socket-path
    disable-admission-plugins=[] disabled-metrics=[] egress-selector-config-file emulated-version=[] enable-admission-plugins=[] encryption-provider-config
    endpoint-reconciler-type=lease etcd-cafile etcd-certfile etcd-keyfile etcd-prefix=/registry etcd-servers-overrides=[] etcd-servers=[] external-hostname feature-gates
    kubelet-certificate-authority kubelet-client-certificate kubelet-client-key
    kubelet-preferred-address-types=[Hostname,InternalDNS,InternalIP,ExternalDNS,ExternalIP] log-json-info-buffer-size=0 log-text-info-buffer-size=0 logging-format=text
    min-compatibility-version=[] oidc-ca-file oidc-client-id oidc-groups-claim oidc-groups-prefix oidc-issuer-url oidc-signing-algs=[RS256]
    oidc-username-claim=sub oidc-username-prefix peer-advertise-ip peer-advertise-port peer-ca-file proxy-client-cert-file proxy-client-key-file
    requestheader-allowed-names=[] requestheader-client-ca-file requestheader-extra-headers-prefix=[] requestheader-group-headers=[] requestheader-uid-headers=[]
    requestheader-username-headers=[] runtime-config service-account-issuer=[] service-account-jwks-uri service-account-key-file=[] service-account-signing-endpoint
    service-account-signing-key-file service-cluster-ip-range service-node-port-range=30000-32767 show-hidden-metrics-for-version storage-backend
    storage-media-type=application/vnd.kubernetes.protobuf strict-transport-security-directives=[] tls-cert-file tls-cipher-suites=[] tls-curve-preferences=[] tls-min-version
    tls-private-key-file tls-sni-cert-key=[] token-auth-file tracing-config-file vmodule watch-cache-sizes=[events#0,events.events.k8s.io#0]`,
}

const all = (Object.keys(names) as (keyof typeof names)[]).flatMap((kind) =>
  names[kind].split(/\s+/).map((entry) => {
    const [name = '', ...value] = entry.split('=')
    return { name, kind, value: value.join('=') }
  }),
)

export const apiServerFlags: FlagTable = new Map(
  all.map(({ name, kind }) => [name, { ...componentFlag(name, kind), ...servingFlagLifetimes[name] }]),
)

export const flagDefaults: ReadonlyMap<string, string> = new Map(all.map(({ name, value }) => [name, value]))
