/** Shell scripts that start a control plane on loopback, and beside it one faulty component for each mistake. */
import { mistakes, type Binary, type Changes } from './list.ts'

export const cases = Object.entries(mistakes).flatMap(([binary, list]) =>
  list.map(([name, changes, key]) => ({ binary: binary as Binary, name, changes, key })),
)

/** Longer than the 20 s for which the API server waits for etcd. */
const runSeconds = 60
export const portCount = 4 + 2 * cases.length

export const certificatesScript = `
authority() { openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=$1 -days 2 -keyout $1.key -out $1.crt; }
issue() {
  openssl req -newkey rsa:2048 -nodes -subj $2 -keyout $1.key |
    openssl x509 -req -CA $3.crt -CAkey $3.key -set_serial $RANDOM -days $4 -extfile <(echo $5) -out $1.crt
}
authority ca
authority other-ca
issue server /CN=server ca 2 subjectAltName=DNS:kubernetes,IP:127.0.0.1
issue admin /CN=admin/O=system:masters ca 2 extendedKeyUsage=clientAuth
issue nobody /CN=nobody ca 2 extendedKeyUsage=clientAuth
issue expired /CN=admin/O=system:masters ca 0 extendedKeyUsage=clientAuth
issue foreign /CN=admin/O=system:masters other-ca 2 extendedKeyUsage=clientAuth
`

const kubeconfigsScript = `
cat > admin.conf <<END
apiVersion: v1
kind: Config
clusters: [{name: lab, cluster: {server: "https://127.0.0.1:$API", certificate-authority: ca.crt}}]
users: [{name: me, user: {client-certificate: admin.crt, client-key: admin.key}}]
contexts: [{name: default, context: {cluster: lab, user: me}}]
current-context: default
END
variant() { sed "$2" admin.conf > $1.conf; }
variant wrong-ca s/ca.crt/other-ca.crt/
variant foreign s/admin/foreign/g
variant expired s/admin/expired/g
variant plain s/https/http/
variant missing-key s/admin.key/missing.key/
variant nobody s/admin/nobody/g
variant wrong-name s/127.0.0.1/localhost/
variant wrong-port s/$API/$CLOSED/
variant wrong-context 's/context: default/context: other/'
`

const client = { kubeconfig: 'admin.conf', 'secure-port': '0', 'bind-address': '127.0.0.1' }
const working: Readonly<Record<Binary, Changes>> = {
  etcd: {
    name: 'one',
    logger: 'zap',
    'data-dir': 'data-$PORT',
    'listen-client-urls': 'https://127.0.0.1:$PORT',
    'advertise-client-urls': 'https://127.0.0.1:$PORT',
    'listen-peer-urls': 'http://127.0.0.1:$PEER',
    'initial-advertise-peer-urls': 'http://127.0.0.1:$PEER',
    'initial-cluster': 'one=http://127.0.0.1:$PEER',
    'cert-file': 'server.crt',
    'key-file': 'server.key',
    'trusted-ca-file': 'ca.crt',
  },
  'kube-apiserver': {
    'bind-address': '127.0.0.1',
    'secure-port': '$PORT',
    'cert-dir': 'certs-$PORT',
    'etcd-servers': 'https://127.0.0.1:$ETCD',
    'etcd-cafile': 'ca.crt',
    'etcd-certfile': 'admin.crt',
    'etcd-keyfile': 'admin.key',
    'tls-cert-file': 'server.crt',
    'tls-private-key-file': 'server.key',
    'client-ca-file': 'ca.crt',
    'authorization-mode': 'RBAC',
    'service-account-issuer': 'https://kubernetes',
    'service-account-key-file': 'server.crt',
    'service-account-signing-key-file': 'server.key',
    'service-cluster-ip-range': '10.32.0.0/24',
  },
  'kube-controller-manager': client,
  'kube-scheduler': client,
}

/** Leaves each case's output in `INDEX.log`, which ends with its exit code: 137 if it still ran. */
export function mistakesScript(
  [etcd, peer, api, closed, ...ports]: readonly number[],
  apiserver: Changes = {},
): string {
  const command = (binary: Binary, changes?: Changes): string =>
    Object.entries({ ...working[binary], ...(binary === 'kube-apiserver' && apiserver), ...changes }).reduce<string>(
      (line, [flag, value]) => (value === null ? line : `${line} --${flag}=${value}`),
      binary,
    )
  const runs = cases.map(
    ({ binary, changes }, index) => `PORT=${ports[2 * index]} PEER=${ports[2 * index + 1]}
      (timeout -s KILL ${runSeconds} ${command(binary, changes)}; echo "exit $?") > ${index}.log 2>&1 &`,
  )
  return `ETCD=${etcd} PEER=${peer} API=${api} CLOSED=${closed}
    ${kubeconfigsScript}
    trap 'kill -9 $servers' EXIT
    PORT=$ETCD; ${command('etcd')} > etcd.log 2>&1 & servers=$!
    PORT=$API; ${command('kube-apiserver')} > kube-apiserver.log 2>&1 & servers="$servers $!"
    until curl -fs -m 5 --cacert ca.crt https://127.0.0.1:$API/readyz; do
      ((++attempts < 120)) || { tail etcd.log kube-apiserver.log; exit 1; }
      sleep 1
    done
    (${runs.join('\n')}
    wait)`
}
