import { afterAll, beforeAll, expect, it } from 'vitest'
import { haSpec, withCloud, withDualStack } from '../../../main/cluster/spec/spec.ts'
import { runInSequence } from '../../support/sequence.ts'
import { addFlags, controlPlaneLab, logOf, pki } from '../support/control-plane-lab.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

let lab: Awaited<ReturnType<typeof controlPlaneLab>>

runInSequence()

beforeAll(async () => {
  lab = await controlPlaneLab()
})
afterAll(() => lab.cluster.stop())

const warnings = ({ cluster }: SimulatedLab) =>
  cluster.observer
    .machinery()
    .machines.flatMap((machine) => machine.settingWarnings ?? [])
    .map(({ component, setting }) => `${component} ${setting}`)

it('a new lab has no warnings', async () => {
  await lab.run('systemctl restart containerd')
  await lab.eventually('kubectl -n kube-system get deploy coredns', /2\/2/)
  expect(warnings(lab)).toEqual([])
  const other = await bootedLab({ spec: withDualStack(withCloud(haSpec('test', 1, 1))) })
  expect(warnings(other)).toEqual([])
  await other.cluster.stop()
})

it.each([
  ['etcd', '--version', /etcd Version: 3\.6/],
  ['kube-apiserver', '-h', /--enable-admission-plugins .*NamespaceLifecycle[^]*--profiling +\(not simulated\)/],
  ['kube-scheduler', '--version', /Kubernetes v1\.36/],
  ['kube-scheduler', '', /address already in use/],
])('%s %s runs in its pod', (name, flag, wanted) =>
  lab.eventually(`kubectl -n kube-system exec ${name}-controlplane -- ${name} ${flag}`, wanted),
)

it('warns while a kernel parameter is changed', async () => {
  expect(await lab.run('sysctl -w net.ipv4.ip_forward=0')).toContain('not simulated')
  expect(warnings(lab)).toEqual(['sysctl net.ipv4.ip_forward=0'])
  await lab.run('echo 1 > /proc/sys/net/ipv4/ip_forward')
  expect(warnings(lab)).toEqual([])
})

it.each([
  ['kube-apiserver', '--tracing-config-file', /expected kind TracingConfiguration/],
  ['kube-controller-manager', '--authentication-kubeconfig', /sa\.pub|invalid configuration/],
  ['kube-controller-manager', '--cluster-signing-kubelet-client-cert-file', /must be set together/],
])('%s refuses a public key for %s', async (name, flag, wanted) => {
  const exec = `kubectl -n kube-system exec ${name}-controlplane`
  expect(await lab.run(`${exec} -- ${name} ${flag}=${pki}/sa.pub`)).toMatch(wanted)
})

it('warns in the log and the window until a setting is removed', async () => {
  await lab.configure('kube-scheduler', addFlags('--profiling=false'))
  await lab.eventually(logOf('kube-scheduler'), /not simulated" setting="--profiling=false"/)
  expect(warnings(lab)).toEqual(['kube-scheduler --profiling=false'])
  await lab.configure('kube-scheduler', '')
  await lab.run(
    `echo 'maxOpenFiles: 5' >> /var/lib/kubelet/config.yaml; sed -i '1i oom_score = 7' /etc/containerd/config.toml; systemctl restart containerd kubelet`,
  )
  await lab.eventually('journalctl -u kubelet', /not simulated.*maxOpenFiles=5/)
  await lab.eventually('journalctl -u containerd', /not simulated.*oom_score=7/)
  expect(warnings(lab).sort()).toEqual(['containerd oom_score=7', 'kubelet maxOpenFiles=5'])
})

it('the kubelet warns about the security fields of a pod', async () => {
  const spec = { nodeName: 'controlplane', securityContext: { seLinuxOptions: { level: 's0' } } }
  await lab.run(`kubectl run labelled --image=nginx --overrides='${JSON.stringify({ spec })}'`)
  await lab.eventually('journalctl -u kubelet', /default\/labelled.*seLinuxOptions.level=s0/)
})

it.each([
  ['s|:6443|:6444|', /6444.*connection refused/],
  ['/certificate-authority-data/d', /unknown authority/],
  ['/client-/d', /system:anonymous/],
])("the scheduler's kubeconfig takes effect: %s", async (script, wanted) => {
  await lab.run(`sed '${script}' /etc/kubernetes/scheduler.conf > /etc/kubernetes/other.conf`)
  await lab.configure('kube-scheduler', 's|scheduler.conf|other.conf|')
  await lab.eventually(logOf('kube-scheduler'), wanted)
  await lab.configure('kube-scheduler', '')
})

const podLog = 'kubectl logs -n kube-system etcd-controlplane'
const server = logOf('kube-apiserver')
it.each([
  ['kube-controller-manager', `s|path: ${pki}$|path: /etc/absent|`, logOf('kube-controller'), /ca.crt: no such file/],
  ['kube-apiserver', 's|etcd/ca.crt|ca.crt|', server, /unknown authority/],
  ['kube-apiserver', 's|apiserver-etcd-client|apiserver-kubelet-client|', logOf('etcd'), /tls: failed to verify/],
  ['kube-apiserver', 's|apiserver.key|ca.key|', server, /private key does not match/],
  ['kube-apiserver', 's|pki/apiserver\\.|pki/etcd/server.|', 'kubectl get ns', /unknown authority/],
  ['kube-apiserver', 's|pki/ca.crt|pki/etcd/ca.crt|', 'kubectl get ns', /must be logged in/],
  ['kube-apiserver', 's|apiserver-kubelet-client|apiserver-etcd-client|', podLog, /Unauthorized|credentials/],
  ['kube-apiserver', addFlags(`--kubelet-certificate-authority=${pki}/ca.crt`), podLog, /IP SANs/],
  ['kube-apiserver', 's|front-proxy-ca|ca|', 'kubectl get apiservice v1beta1.metrics.k8s.io', /FailedDiscovery/],
  ['etcd', 's|server.crt|absent.crt|', logOf('etcd'), /absent.crt: no such file/],
])('%s fails with %s, and recovers', async (component, script, command, wanted) => {
  await lab.configure(component, script)
  await lab.eventually(command, wanted)
  await lab.configure(component, '')
  await lab.apiReady()
})

it('service account keys can be rotated', async () => {
  const whoami = (token: string) => `curl -sk https://127.0.0.1:6443/api -H "Authorization: Bearer $(cat ${token})"`
  await lab.run(`kubectl create token default > old; openssl genrsa -out ${pki}/new.key 1024`)
  await lab.configure('kube-apiserver', `s|sa.key|new.key|; ${addFlags(`--service-account-key-file=${pki}/new.key`)}`)
  await lab.apiReady()
  await lab.run('kubectl create token default > new')
  expect(await lab.run(whoami('old'))).toContain('APIVersions')
  expect(await lab.run(whoami('new'))).toContain('APIVersions')
  await lab.configure('kube-apiserver', '')
  await lab.apiReady()
  expect(await lab.run(whoami('new'))).toContain('Unauthorized')
})

const dnsLog = 'kubectl -n kube-system logs -l k8s-app=kube-dns'
const restartDns = 'kubectl -n kube-system delete pod -l k8s-app=kube-dns --wait=false'
it.each([
  ['forward . 127.0.0.1\n loop', /FATAL.*plugin\/loop/],
  ['forward . dns.example', /not an IP address or file/],
  ['kubernetes {\n pod insecure\n }', /unknown property 'pod'/],
  ['hosts\n hosts', /only be used once/],
  ['}\n. {', /already defined/],
  ['autopath @kubernetes', /not simulated: autopath/],
])('CoreDNS reports %j', async (lines, wanted) => {
  await useCorefile(lines)
  await lab.eventually(dnsLog, wanted)
})

it("CoreDNS crashes on a loopback name server in the node's resolv.conf", async () => {
  const write = 'echo nameserver 127.0.0.53 > /etc/resolv.conf'
  await lab.run(`${write}; ssh worker-1 '${write}'`)
  await useCorefile('forward . /etc/resolv.conf\n loop')
  await lab.eventually(dnsLog, /FATAL.*plugin\/loop/)
  await lab.eventually('kubectl -n kube-system get pod -l k8s-app=kube-dns', /CrashLoopBackOff/)
})

function useCorefile(lines: string) {
  const patch = JSON.stringify({ data: { Corefile: `. {\n ${lines}\n}\n` } })
  return lab.run(`kubectl -n kube-system patch cm coredns -p '${patch}'; ${restartDns}`)
}
