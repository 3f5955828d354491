import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { bareSpec, parseSpec } from '../../../main/cluster/spec/spec.ts'
import { runInSequence } from '../../support/sequence.ts'
import { adminShell, apply, sample } from '../support/admin-shell.ts'
import { calico } from '../support/calico.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { UnflushedBacking } from '../support/unflushed-backing.ts'

let lab: SimulatedLab
const { ok, fails, eventually } = adminShell(() => lab)
const useAdmin = 'mkdir -p ~/.kube; cp /etc/kubernetes/admin.conf ~/.kube/config'
const flannel = apply(sample('kube-flannel.yaml'))
const waitForDns = 'kubectl -n kube-system rollout status deployment/coredns --timeout=120s'
const pki = '/etc/kubernetes/pki/etcd'
const members = async () =>
  (
    await ok(
      `etcdctl --cacert ${pki}/ca.crt --cert ${pki}/server.crt --key ${pki}/server.key member list | ` +
        `cut -d, -f3,6 | tr -d ' '`,
    )
  )
    .split('\n')
    .sort()

runInSequence()

describe('a highly available cluster', () => {
  let joinCommand: string
  let key: string
  beforeAll(async () => void (lab = await bootedLab({ spec: bareSpec('test', 1, 1) })))

  test.each([
    ['--pod-network-cidr=10.244.0.0', "couldn't parse subnet"],
    ['--pod-network-cidr=192.168.64.0/18', 'overlaps 192.168.64.0/24'],
    ['--service-cidr=10.0.0.0/8', 'the mask must be >= 12'],
    ['--service-cidr=10.0.0.0/29', 'is too small'],
    ['--service-cidr=192.168.0.0/16', 'overlaps 192.168.64.0/24'],
    ['--service-cidr=10.1.0.0/16,10.2.0.0/16', 'two CIDRs from each family'],
    ['--kubernetes-version=1.35.0', '[ERROR KubeletVersion]'],
    ['--kubernetes-version=1.34.0', 'control plane version >= 1.35.0'],
    ['--kubernetes-version=1.38.0', 'is not simulated'],
    ['--control-plane-endpoint=nowhere', 'use 192.168.64.5:6443'],
    ['--skip-phases=nothing', 'invalid phase name'],
    ['--config=missing.yaml', 'unable to read config'],
    ['--certificate-key=abc', '64 hexadecimal digits'],
  ])('init %s is refused and writes nothing', async (flag, message) => {
    expect(await fails(`kubeadm init ${flag}`)).toContain(message)
    expect(await ok('find /etc/kubernetes -type f')).toBe('')
  })

  test.each([
    ['systemctl stop containerd', 'CRI', 'systemctl start containerd; sleep 1'],
    ['sysctl -w net.ipv4.ip_forward=0', 'FileContent--proc-sys-net-ipv4-ip_forward', 'sysctl -w net.ipv4.ip_forward=1'],
    ['mkdir -p /var/lib/etcd/old', 'DirAvailable--var-lib-etcd', 'rmdir /var/lib/etcd/old'],
  ])('preflight fails after %s', async (fault, name, fix) => {
    expect(await fails(`${fault}; kubeadm init`)).toContain(`[ERROR ${name}]`)
    expect(await ok(`kubeadm init phase preflight --ignore-preflight-errors=${name}`)).toContain(`[WARNING ${name}]`)
    await ok(`${fix}; kubeadm init phase preflight`)
  })

  test('swap is a warning, and then the kubelet does not start', async () => {
    await ok('dd if=/dev/zero of=/swapfile bs=1M count=16; chmod 600 /swapfile; mkswap /swapfile; swapon /swapfile')
    expect(await fails('kubeadm init')).toMatch(/WARNING Swap.*kubelet is not healthy/s)
    await ok('swapoff -a; kubeadm reset -f')
  })

  test('init starts a control plane, and Flannel gives it a pod network', async () => {
    const output = await ok(
      'kubeadm init --control-plane-endpoint 192.168.64.5:6443 --pod-network-cidr 10.244.0.0/16 --upload-certs',
    )
    joinCommand = output.slice(output.lastIndexOf('kubeadm join'))
    key = /--certificate-key (\w+)/.exec(output)![1]!
    await fails('kubectl get nodes')
    expect(await ok(`${useAdmin}; sleep 20; kubectl get nodes`)).toMatch(/controlplane +NotReady +control-plane/)
    await ok(flannel + waitForDns)
    expect(await ok('kubectl -n kube-flannel logs ds/kube-flannel-ds')).toContain('Wrote subnet file')
    expect(await fails('kubeadm init')).toContain('[ERROR Port-6443]')
  })

  test('a worker joins and serves a pod through DNS and a Service', async () => {
    await ok(joinCommand, 'worker-1')
    await ok(
      'kubectl run web --image=nginx --expose --port=80; kubectl wait --for=condition=Ready pod/web --timeout=2m',
    )
    expect(await ok('kubectl get pod web -o jsonpath={.spec.nodeName}')).toBe('worker-1')
    await eventually('kubectl exec web -- curl -fs http://web')
  })

  test('control-plane nodes need the certificates, and join etcd as voters', async () => {
    const command = `${joinCommand} --control-plane`
    expect(await fails(command, 'controlplane-3')).toContain('lacks ca.crt')
    expect(await fails(`${command} --certificate-key ${'0'.repeat(64)}`, 'controlplane-3')).toContain(
      'authentication failed',
    )
    for (const node of ['controlplane-3', 'controlplane-2'])
      await ok(`${command} --certificate-key ${key}; ${useAdmin}`, node)
    expect(await members()).toEqual(['controlplane,false', 'controlplane-2,false', 'controlplane-3,false'])
  })

  test('reset removes the etcd member, and the node can join again', async () => {
    await ok('kubeadm reset -f', 'controlplane-3')
    expect(await members()).toHaveLength(2)
    await eventually('kubectl delete node controlplane-3')
    await ok(`${joinCommand} --control-plane --certificate-key ${key}`, 'controlplane-3')
    expect(await members()).toHaveLength(3)
  })

  test('kube-proxy is upgraded with the last control-plane node', async () => {
    const install = 'apt-get update; apt-get install -y --allow-change-held-packages kubeadm'
    const image = 'kubectl -n kube-system get ds kube-proxy -o jsonpath={..image}'
    await ok(
      `kubectl wait --for=condition=Ready nodes --all --timeout=2m; ${install}; kubeadm upgrade apply -y v1.36.3`,
    )
    await ok(`${install}; kubeadm upgrade node`, 'controlplane-2')
    expect(await ok(image)).toContain('v1.36.2')
    await ok(`${install}; kubeadm upgrade node`, 'controlplane-3')
    expect(await ok(image)).toContain('v1.36.3')
  })

  test('writes continue without the first node', async () => {
    lab.cluster.fault({ type: 'powerOff', machine: 'controlplane' })
    expect(await ok('sleep 15; kubectl create namespace after', 'controlplane-2')).toBe('namespace/after created')
  })
})

describe('one control-plane node', () => {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-bare-'))
  const spec = parseSpec({ bare: true, machines: [{ role: 'control-plane', cpu: 1, memoryGiB: 1 }] }, 'test', 1)
  const backingOf = (name: string) => new UnflushedBacking(join(folder, name))
  const flannelLogs = 'kubectl -n kube-flannel logs ds/kube-flannel-ds'
  beforeAll(async () => void (lab = await bootedLab({ spec, backingOf })))
  afterAll(async () => {
    await lab.cluster.stop()
    rmSync(folder, { recursive: true })
  })

  test('init without flags leaves no pod CIDR and no control-plane endpoint', async () => {
    await ok(`kubeadm init; ${useAdmin}; ${flannel}`)
    await eventually(`${flannelLogs} | grep 'pod cidr not assigned'`)
    const command = `${await ok('kubeadm token create --print-join-command')} --control-plane`
    expect(await fails(command, 'controlplane-2')).toMatch(/ERROR NumCPU.*ERROR Mem/s)
    expect(await fails(`${command} --ignore-preflight-errors=NumCPU,Mem`, 'controlplane-2')).toContain(
      'stable controlPlaneEndpoint',
    )
  })

  test('after a reset, init with a configuration file creates a new cluster', async () => {
    const config =
      '\ufeffapiVersion: kubeadm.k8s.io/v1beta4\r\nkind: ClusterConfiguration\r\nkubernetesVersion: 1.36.1\r\n' +
      `networking: {podSubnet: 192.168.0.0/16, serviceSubnet: 10.32.0.0/24}
apiServer:
  certSANs: [api.example]
  extraArgs: [{name: token-auth-file, value: /auth/tokens.csv}]
  extraVolumes: [{name: auth, hostPath: /root/auth, mountPath: /auth, readOnly: true}]
scheduler: {extraArgs: [{name: bind-address, value: 0.0.0.0}]}
etcd: {local: {dataDir: /data/etcd, extraArgs: [{name: listen-metrics-urls, value: "http://0.0.0.0:2381"}]}}
dns: {disabled: true}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
nodeRegistration: {kubeletExtraArgs: [{name: max-pods, value: "42"}]}`
    await ok('mkdir /root/auth; echo secret,ada,1,system:masters > /root/auth/tokens.csv')
    const output = await ok(
      `kubeadm reset -f; echo '${config}' > /tmp/c.yaml; kubeadm init --config /tmp/c.yaml; ${useAdmin}`,
    )
    expect(output.match(/\S+ is not simulated/g)).toEqual(['dns.disabled is not simulated'])
    expect(await ok('openssl x509 -in /etc/kubernetes/pki/apiserver.crt -noout -text')).toContain('DNS:api.example')
    expect(await ok(flannel)).toContain('namespace/kube-flannel created')
    await eventually(`${flannelLogs} | grep 'contain .*192.168.0.0/24'`)
    await ok(`${flannel.replace('10.244', '192.168')}kubectl -n kube-flannel delete pods --all; ${waitForDns}`)
  })

  test('the extra arguments and volumes take effect, and an upgrade would keep them', async () => {
    await ok(`curl -fsk -H 'Authorization: Bearer secret' https://10.32.0.1/api/v1/nodes && ls /data/etcd/member`)
    await ok('kubectl -n kube-system wait --for=condition=Ready pods -l tier=control-plane')
    expect(await ok('kubectl get node controlplane -o jsonpath={.status.capacity.pods}')).toBe('42')
    expect(await ok('kubeadm upgrade diff')).not.toMatch(/^[-+]|not simulated/m)
  })

  test('NetworkPolicies work in the new cluster and its pod range, once Calico is installed', async () => {
    const spec = '{podSelector: {}, ingress: [{from: [{podSelector: {matchLabels: {run: a}}}]}]}'
    await ok(await ok('kubeadm token create --print-join-command'), 'controlplane-2')
    await ok(`kubectl run a --image=nginx --expose --port=80 --overrides='{"spec":{"nodeName":"controlplane"}}'
      kubectl run b --image=nginx --expose --port=80; kubectl wait --for=condition=Ready pods --all --timeout=2m`)
    await eventually('kubectl exec b -- curl -fs -m 2 a')
    await ok(apply(`apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: a}\nspec: ${spec}`))
    await ok('sleep 3; kubectl exec b -- curl -fs -m 2 a')
    await ok(calico)
    await fails('sleep 10; kubectl exec b -- curl -fs -m 2 a')
    await ok('kubectl exec a -- curl -fs -m 2 b')
  })

  test('the cluster persists when the lab reopens', async () => {
    await lab.cluster.stop()
    lab = await bootedLab({ spec, backingOf, epoch: lab.cluster.kernel.now() + 1_000 })
    expect(await ok('kubectl version')).toContain('Server Version: v1.36.1')
    expect(await ok('kubectl get nodes -o name')).toBe('node/controlplane\nnode/controlplane-2')
    await eventually('dig +short @10.32.0.10 kubernetes.default.svc.cluster.local | grep -x 10.32.0.1')
    expect(lab.cluster.observer.evidence.view().networkPlugins).toEqual({
      controlplane: 'calico',
      'controlplane-2': 'calico',
    })
  })
})
