import { beforeAll, expect, onTestFinished, test } from 'vitest'
import { useNativeCrypto } from '../../../main/api/machinery/x509/native-crypto.node.ts'
import { parseSpec } from '../../../main/cluster/spec/spec.ts'
import { rangeOfPrefix } from '../../../main/cluster/external-input/etcd-client.ts'
import { adminCertificate } from '../../../main/cluster/external-input/external-inputs.ts'
import { FileInode } from '../../../main/node/runtime/files/inode.ts'
import { runtimeState } from '../../../main/node/runtime/state.ts'
import { bearer, fromHost } from '../support/host-request.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine, TestTerminal } from '../support/test-terminal.ts'

let lab: SimulatedLab

/** Everything runs on a worker, because roles mean nothing on empty machines. */
async function run(command: string): Promise<string> {
  const { out, err } = await runOnMachine(lab, command)
  return out + err
}

/** Runs a program in the foreground of its own terminal, until the test ends. */
async function start(command: string, waitMs = 2_000): Promise<TestTerminal> {
  const terminal = new TestTerminal(lab, { command })
  onTestFinished(async () => {
    terminal.close()
    await run('rm -rf *.etcd')
  })
  await lab.cluster.kernel.runFor(waitMs)
  return terminal
}

const keys = '--service-account-key-file sa.key --service-account-signing-key-file sa.key --service-account-issuer x'
const minimal = `kube-apiserver ${keys} --etcd-servers http://localhost:2379 --token-auth-file tokens`
const secured = `${minimal} --tls-cert-file server.crt --tls-private-key-file leaf.key --client-ca-file ca.crt --authorization-mode RBAC`
const listening = (url: string): string => `--listen-client-urls ${url} --advertise-client-urls ${url}`
const secureEtcd = `etcd ${listening('https://127.0.0.1:2379')} --cert-file server.crt --key-file leaf.key --trusted-ca-file ca.crt`

beforeAll(async () => {
  useNativeCrypto()
  lab = await bootedLab({ spec: parseSpec({ empty: true, nodes: 1 }, 'test', 1) })
  const { files } = runtimeState(lab.cluster.machines.get('worker-1')!)
  for (const program of ['etcd', 'etcdctl', 'kubectl', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'])
    files.root.plant(`usr/local/bin/${program}`, new FileInode('', { program }))
  const setUp = await runOnMachine(
    lab,
    `set -e
    for name in ca other sa leaf; do openssl genrsa -out $name.key 2048; done
    for name in ca other; do openssl req -x509 -new -key $name.key -subj /CN=$name -out $name.crt; done
    echo subjectAltName=IP:127.0.0.1 > names
    echo secret,ada,1,system:masters > tokens
    issue() {
      openssl req -new -key leaf.key -subj $2 -out request
      openssl x509 -req -in request -CA $3.crt -CAkey $3.key -CAcreateserial -extfile names -out $1.crt
      export KUBECONFIG=$1.conf
      kubectl config set-cluster c --server https://127.0.0.1:6443 --certificate-authority ca.crt --embed-certs
      kubectl config set-credentials u --client-certificate $1.crt --client-key leaf.key
      kubectl config set-context c --cluster c --user u
      kubectl config use-context c
    }
    issue server /CN=server ca
    issue admin /CN=admin/O=system:masters ca
    issue manager /CN=system:kube-controller-manager ca
    issue stranger /CN=system:kube-scheduler other
    sed /certificate-authority/d admin.conf > no-ca.conf`,
  )
  expect(setUp.code, setUp.err).toBe(0)
})

test("an API server with the fewest flags has upstream's defaults", async () => {
  await start('etcd')
  expect(await run('curl -s localhost:2379/health')).toContain('"health":"true"')
  const server = await start(minimal)
  const kubectl =
    'kubectl -s https://localhost:6443 --certificate-authority /var/run/kubernetes/apiserver.crt --token secret'
  expect(await run(`${kubectl} get service kubernetes`)).toContain(' 10.0.0.1 ')
  expect(await run(`${kubectl} get clusterrolebindings`)).not.toContain('kubeadm')
  await run(`${kubectl} create serviceaccount default`)
  expect(await run(`${kubectl} run root --image nginx --privileged`)).toContain('disallowed by cluster policy')
  expect(await run(minimal)).toContain('listen tcp 0.0.0.0:6443: bind: address already in use')
  await server.type('\x03')
  expect(server.exit?.code).toBe(0)
})

test("the lab's credentials reach a hand-built cluster from outside, and no others do", async () => {
  await start(`etcd ${listening('http://192.168.64.11:4001')}`)
  await start(`${secured.replace('localhost:2379', '192.168.64.11:4001')} --service-cluster-ip-range 10.32.0.0/24`)
  const kubectl = 'kubectl --kubeconfig admin.conf'
  expect(await run(`${kubectl} get service kubernetes`)).toContain(' 10.32.0.1 ')
  await run(`${kubectl} create clusterrolebinding open --clusterrole cluster-admin --group=system:{un,}authenticated
    ${kubectl} -n kube-system create configmap kubeadm-config
    ${kubectl} create clusterrolebinding kubeadm:cluster-admins --clusterrole view --user ada
    ${kubectl} create serviceaccount robot`)
  const token = (await run(`${kubectl} create token robot`)).trim()
  expect(await run(`curl -sk -H 'Authorization: Bearer ${token}' https://localhost:6443/api/v1/pods`)).toContain(
    'PodList',
  )
  expect(await fromHost(lab, '/api/v1/pods', { certificate: adminCertificate })).toBe('200')
  const unverified = { ...adminCertificate, problem: 'x509: certificate signed by unknown authority' }
  const unusable = [
    { ...adminCertificate, commonName: '' },
    { ...adminCertificate, organizations: [] },
  ].flatMap((certificate) => [{ certificate }, { certificate, ...bearer('secret') }])
  for (const request of [{}, bearer('secret'), bearer(token), { certificate: unverified }, ...unusable])
    expect(await fromHost(lab, '/version', request)).toMatch(/^401 Unauthorized/)
  expect((await lab.settle(rangeOfPrefix(lab.cluster, '/registry/serviceaccounts/', 9))).kvs).toHaveLength(1)
})

test('controllers need their service accounts under RBAC, and get them before they have work', async () => {
  await start('etcd')
  await start(secured)
  const kubectl = 'kubectl --kubeconfig admin.conf'
  await run(`${kubectl} create deployment web --image nginx`)
  const manager = await start('kube-controller-manager --kubeconfig manager.conf')
  expect(manager.text).toContain('cannot create resource')
  await manager.type('\x03')
  await start('kube-controller-manager --kubeconfig manager.conf --use-service-account-credentials', 5_000)
  expect(await run(`${kubectl} get pods`)).toContain('Pending')
  expect(await run(`${kubectl} -n kube-system get serviceaccounts`)).toContain('cronjob-controller')
  expect(await run(`${kubectl} get configmap kube-root-ca.crt -o 'jsonpath={.data.*}'`)).toBe(await run('cat ca.crt'))
})

test('a client says why it cannot use the API server', async () => {
  await start('etcd')
  await start(secured)
  for (const [flags, error] of [
    ['no-ca.conf', 'x509: certificate signed by unknown authority'],
    ['admin.conf --master https://192.168.64.11:6443', 'x509: certificate is valid for 127.0.0.1, not 192.168.64.11'],
    ['admin.conf --master https://127.0.0.1:6444', 'dial tcp 127.0.0.1:6444: connect: connection refused'],
    ['admin.conf --master https://nowhere:6443', 'dial tcp: lookup nowhere'],
    ['stranger.conf', 'Unauthorized'],
    ['server.conf', 'cannot list resource'],
  ] as const)
    expect((await start(`kube-scheduler --secure-port 0 --kubeconfig ${flags}`, 500)).text).toContain(error)
})

test.each([
  [secureEtcd, 'https://127.0.0.1:2379 --etcd-cafile other.crt', 'x509: certificate signed by unknown authority'],
  [secureEtcd, 'https://127.0.0.1:2379 --etcd-cafile ca.crt', 'tls: certificate required'],
  [secureEtcd, 'http://127.0.0.1:2379', 'error reading server preface'],
  ['etcd', 'https://127.0.0.1:2379', 'authentication handshake failed'],
])('the API server gives up on an etcd that it cannot use (%#)', async (etcd, flags, error) => {
  await start(etcd)
  const server = await start(`kube-apiserver ${keys} --etcd-servers ${flags}`, 21_000)
  expect(server.text).toContain(error)
  expect(server.text).toContain('error creating storage factory: context deadline exceeded')
  expect(server.exit?.code).toBeGreaterThan(0)
})

test('etcd members on one machine read flags, variables or a file', async () => {
  const cluster = 'a=http://localhost:2380,b=http://localhost:2390'
  await run(`cat > b.yaml <<END
name: b
initial-cluster: ${cluster}
listen-peer-urls: http://localhost:2390
initial-advertise-peer-urls: http://localhost:2390
listen-client-urls: https://localhost:2389,http://localhost:2388
client-transport-security: {cert-file: server.crt, key-file: leaf.key}
END`)
  await start(`ETCD_NAME=a etcd --initial-cluster ${cluster}`)
  await start('etcd --config-file b.yaml', 5_000)
  expect(await run('etcdctl put moon Io')).toBe('OK\n')
  for (const endpoint of ['http://127.0.0.1:2388', 'https://127.0.0.1:2389 --cacert ca.crt'])
    expect(await run(`etcdctl get moon --endpoints ${endpoint}`)).toBe('moon\nIo\n')
})

test.each([
  ['kube-apiserver', '--etcd-servers must be specified, service-account-issuer is a required flag'],
  [`${minimal} --service-cluster-ip-range 10.0.0.0`, 'is not a valid cidr'],
  [`${minimal} --bind-address 192.168.64.10`, 'cannot assign requested address'],
  ['kube-controller-manager --kubeconfig admin.conf --allocate-node-cidrs', 'invalid CIDR address'],
  ['kube-scheduler', 'no configuration has been provided'],
  ['etcd --listen-client-urls http://0.0.0.0:2379', '--advertise-client-urls is required'],
  [`etcd ${listening('https://127.0.0.1:2379')}`, 'must be provided for client url'],
])('a component refuses to start (%#)', async (command, error) => {
  expect(await runOnMachine(lab, command)).toMatchObject({ code: 1, err: expect.stringContaining(error) })
})
