import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { certificatesOf } from '../../../main/api/machinery/x509/certificate.ts'
import { preJoinTemplates } from '../../../main/cluster/pre-join/templates.ts'
import { parseSpec, standardSpec, withCloud } from '../../../main/cluster/spec/spec.ts'
import { runInSequence } from '../../support/sequence.ts'
import { adminShell } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { UnflushedBacking } from '../support/unflushed-backing.ts'

// worker-1 and worker-50 join in full. The others are pre-joined.
const spec = parseSpec({ machines: [...Array.from({ length: 49 }, () => ({})), { cpu: 8 }, { cpu: 8 }] }, 'large', 1)
const folder = mkdtempSync(join(tmpdir(), 'orrery-pre-joined-'))
const backingOf = (name: string) => new UnflushedBacking(join(folder, name))
const currentPem = '/var/lib/kubelet/pki/kubelet-client-current.pem'
let lab: SimulatedLab
const { ok, eventually } = adminShell(() => lab)
const awaitReady = (node: string, status = 'True') =>
  ok(`kubectl wait --for=condition=Ready=${status} node/${node} --timeout=2m`)
const runOn = (node: string) =>
  ok(`kubectl run on-${node} --image=nginx --expose --port=80 --overrides='{"spec":{"nodeName":"${node}"}}'
      kubectl wait --for=condition=Ready pod/on-${node} --timeout=2m`)

runInSequence()

beforeAll(async () => {
  lab = await bootedLab({ spec, backingOf })
})
afterAll(() => rmSync(folder, { recursive: true, force: true }))

test('only large labs without a cloud have pre-joined workers', () => {
  const { options } = lab.cluster
  const specs = [standardSpec('a', 1, 49), standardSpec('a', 1, 50), withCloud(standardSpec('a', 1, 50))]
  expect(specs.map((each) => preJoinTemplates({ ...options, spec: each }).size)).toEqual([0, 49, 0])
  expect(preJoinTemplates(options).get('worker-51')).toBe('worker-50')
})

test('every node has its own pod CIDR and one kube-proxy; only those that joined in full have a CSR', async () => {
  expect(await ok('kubectl get nodes -o custom-columns=:.spec.podCIDR --no-headers | sort -u | wc -l')).toBe('52')
  const proxies = await ok('kubectl get pods -n kube-system -l k8s-app=kube-proxy --no-headers')
  expect(proxies.split('\n').map((line) => line.split(/ +/).slice(1, 4).join(' '))).toEqual(
    Array<string>(52).fill('1/1 Running 0'),
  )
  expect(await ok('kubectl get csr --no-headers | grep -c system:bootstrap:')).toBe('2')
})

test.each([
  ['worker-1', 'worker-2'],
  ['worker-50', 'worker-51'],
])('%s, which joined in full, and %s have equal objects, files and certificates', async (...names) => {
  const describe = async (name: string) => {
    const json = '-o json --show-managed-fields'
    const objects = await ok(`kubectl get node/${name} csinode/${name} ${json}
      kubectl get lease ${name} -n kube-node-lease ${json}
      kubectl get pods -n kube-system -l k8s-app=kube-proxy --field-selector spec.nodeName=${name} ${json}`)
    const files = await ok(
      `find /etc/kubernetes /etc/cni /var/lib/kubelet/pki /var/lib/kubelet/*.* | sort | xargs stat -c '%a %F %n'
      cat /etc/kubernetes/kubelet.conf /var/lib/kubelet/config.yaml /etc/cni/net.d/*`,
      name,
    )
    const [certificate] = certificatesOf(lab.cluster.nodes.get(name)!.host.files.readText(currentPem))
    const { subject, issuer, extensions, notBefore, notAfter } = certificate!
    return `${objects}\n${files}\n${JSON.stringify([subject, issuer, extensions, notAfter - notBefore])}`
      .replaceAll(name, 'NODE')
      .replace(/\d{4}-\d\d-\d\d[T-][-\d:.]+|[\da-f-]{32,}|192\.168\.64\.\d+|10\.244\.\d+\.0/g, '…')
      .replace(/(?<="resourceVersion": ")\d+|(?<=kube-(?:proxy|api-access)-)\w{5}/g, '…')
  }
  expect(await describe(names[1])).toBe(await describe(names[0]))
})

test('a pre-joined node runs pods behind a Service, and can be drained', async () => {
  await runOn('worker-3')
  const address = await ok('kubectl get service on-worker-3 -o jsonpath={.spec.clusterIP}')
  expect(await ok(`sleep 3; curl -s ${address}`, 'worker-4')).toContain('Welcome to nginx')
  expect(await ok('kubectl events --for pod/on-worker-3')).toContain('Started')
  expect(await ok('kubectl drain worker-3 --ignore-daemonsets --force')).toContain('pod/on-worker-3 evicted')
})

test('it can be rebooted', async () => {
  for (const type of ['powerOff', 'powerOn'] as const) lab.cluster.fault({ type, machine: 'worker-5' })
  await eventually('kubectl get events --field-selector involvedObject.name=worker-5 | grep Rebooted')
  await runOn('worker-5')
})

test('it can be reset and joined again', async () => {
  await ok('kubeadm reset -f', 'worker-6')
  await ok('kubectl delete node worker-6')
  await ok(await ok('kubeadm token create --print-join-command'), 'worker-6')
  await awaitReady('worker-6')
  await runOn('worker-6')
})

test('its kubelet renews its certificate', async () => {
  const before = await ok(`cat ${currentPem}`, 'worker-7')
  // A kubelet immediately requests a new certificate if its kubeconfig embeds one.
  await ok(
    `data=$(base64 -w0 ${currentPem}); rm ${currentPem}
    sed -i -E "s#(client-certificate|client-key): .*#\\1-data: $data#" /etc/kubernetes/kubelet.conf
    systemctl restart kubelet`,
    'worker-7',
  )
  await eventually('kubectl get csr | grep system:node:worker-7 | grep Approved,Issued')
  expect(await ok(`sleep 1; cat ${currentPem}`, 'worker-7')).not.toBe(before)
})

test('when partitioned from the API server, only that node becomes NotReady, and it recovers', async () => {
  lab.cluster.fault({ type: 'partition', a: 'controlplane', b: 'worker-8' })
  await awaitReady('worker-8', 'Unknown')
  expect(await ok('kubectl get nodes | grep -c NotReady')).toBe('1')
  lab.cluster.fault({ type: 'heal', a: 'controlplane', b: 'worker-8' })
  await awaitReady('worker-8')
})

test('the lab reopens with the same nodes and certificates', async () => {
  const state = async () => [
    await ok('kubectl get nodes -o custom-columns=:.metadata.uid,:.spec.podCIDR'),
    await ok(`cat ${currentPem}`, 'worker-9'),
  ]
  const before = await state()
  await lab.cluster.stop()
  lab = await bootedLab({ spec, backingOf, epoch: lab.cluster.kernel.now() + 1_000 })
  expect(await state()).toEqual(before)
  await runOn('worker-9')
  await lab.cluster.stop()
})
