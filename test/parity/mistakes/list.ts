export type Binary = 'etcd' | 'kube-apiserver' | 'kube-controller-manager' | 'kube-scheduler'

/** Changes to a working command line; null removes a flag. The files and `$VARIABLES` are those of script.ts. */
export type Changes = Readonly<Record<string, string | null>>

/** `key` finds the error in the real program's log, from which quotes are removed. */
type Mistake = readonly [name: string, changes: Changes, key: RegExp]

const failed = /command failed.*/
const usageError = /^Error: .*/m
const etcdFatal = /(?<=level:fatal.*)msg:.*(?=,stacktrace)/
const nodesError = /Failed to watch err=failed to list \*v1.Node: .*?(?= logger=)/

export const mistakes: Readonly<Record<Binary, readonly Mistake[]>> = {
  etcd: [
    ['a misspelt flag', { 'data-directory': 'data' }, /^flag provided.*/m],
    ['a name that is not in the initial cluster', { name: 'other' }, etcdFatal],
    ['HTTPS without a certificate', { 'cert-file': null, 'key-file': null, 'trusted-ca-file': null }, etcdFatal],
    ['no advertised client URL', { 'advertise-client-urls': null }, /msg:failed to verify flags.*/],
    ['a missing certificate', { 'cert-file': 'missing.crt' }, etcdFatal],
    ["another certificate's key", { 'key-file': 'admin.key' }, etcdFatal],
    ['a port in use', { 'listen-client-urls': 'https://127.0.0.1:$ETCD' }, etcdFatal],
    [
      'a peer URL that is not in the initial cluster',
      { 'initial-cluster': 'one=http://127.0.0.1:$CLOSED' },
      /--initial-cluster has [^(]*/,
    ],
    ['a URL without a scheme', { 'listen-client-urls': 'localhost:$PORT' }, /^invalid value.*/m],
  ],
  'kube-apiserver': [
    ['a removed flag', { 'insecure-port': '0' }, usageError],
    ['no token issuer', { 'service-account-issuer': null }, failed],
    ["another certificate's key", { 'tls-private-key-file': 'admin.key' }, failed],
    ['a missing client CA', { 'client-ca-file': 'missing.crt' }, failed],
    ['a Service range without a mask', { 'service-cluster-ip-range': '10.32.0.0' }, failed],
    ['a wrong etcd port', { 'etcd-servers': 'https://127.0.0.1:$CLOSED' }, /Err: .*connection refused/],
    ['a wrong etcd CA', { 'etcd-cafile': 'other-ca.crt' }, /Err: .*x509.*/],
    ['a port in use', { 'secure-port': '$API' }, failed],
    ['no etcd', { 'etcd-servers': null }, failed],
    ['no token signing key', { 'service-account-signing-key-file': null }, failed],
    ['a certificate as the signing key', { 'service-account-signing-key-file': 'server.crt' }, failed],
    ['a missing token verification key', { 'service-account-key-file': 'missing.pub' }, failed],
    ['a key as the client CA', { 'client-ca-file': 'ca.key' }, failed],
    ['swapped certificate and key', { 'tls-cert-file': 'server.key', 'tls-private-key-file': 'server.crt' }, failed],
    ['a misspelt admission plugin', { 'enable-admission-plugins': 'NodeRestrictions' }, failed],
    ['an unknown feature gate', { 'feature-gates': 'Magic=true' }, /(Error: |command failed).*/],
  ],
  'kube-controller-manager': [
    ['a missing kubeconfig', { kubeconfig: 'missing.conf' }, failed],
    ['a wrong CA in the kubeconfig', { kubeconfig: 'wrong-ca.conf' }, /Get https.*leases.*/],
    ['a client certificate of another CA', { kubeconfig: 'foreign.conf' }, /Unauthorized$/m],
    [
      'a wrong signing key',
      { 'leader-elect': 'false', 'cluster-signing-cert-file': 'ca.crt', 'cluster-signing-key-file': 'admin.key' },
      // "failed to start" became "failed to init" after 1.34.
      /kubernetes.io.*key$/m,
    ],
    ['HTTP in the kubeconfig', { kubeconfig: 'plain.conf' }, /the server rejected.*/],
    ['an expired certificate', { kubeconfig: 'expired.conf' }, /Unauthorized$/m],
    [
      'a missing root CA',
      { 'leader-elect': 'false', 'service-account-private-key-file': 'server.key', 'root-ca-file': 'missing.crt' },
      /error parsing root-ca-file.*?directory/,
    ],
    [
      'a missing token key',
      { 'leader-elect': 'false', 'service-account-private-key-file': 'missing.key' },
      /error reading key.*?directory/,
    ],
  ],
  'kube-scheduler': [
    ["a name that the server's certificate lacks", { kubeconfig: 'wrong-name.conf' }, nodesError],
    ['a user without rights', { kubeconfig: 'nobody.conf' }, nodesError],
    ['a wrong API server port', { kubeconfig: 'wrong-port.conf' }, nodesError],
    ['a missing context', { kubeconfig: 'wrong-context.conf' }, failed],
    ['a missing client key', { kubeconfig: 'missing-key.conf' }, failed],
    ['a missing configuration file', { config: 'missing.yaml' }, failed],
  ],
}
