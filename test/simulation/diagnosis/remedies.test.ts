/** What waits for something that the lab lacks names the remedy, in Problems and in the terminal. */
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { labReport, listProblems } from '../../../main/cluster/lab-problems.ts'
import { labSnapshot } from '../../../main/cluster/lab-snapshot.ts'
import { problemList } from '../../../main/explain/problems/problem-list.ts'
import { reportOf } from '../../../main/explain/problems/report.ts'
import { hintedTerminal } from '../../../main/explain/hints/testing/hinted-terminal.ts'
import { problemsText } from '../../../main/lab/problems/text.ts'
import { naming } from '../../support/facts.ts'
import { adminShell, apply } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

vi.setConfig({ testTimeout: 120_000, hookTimeout: 120_000 })
let lab: SimulatedLab
const { ok, fails } = adminShell(() => lab)
const problems = () => listProblems(lab.cluster, { expectedDenials: [] })!
const remedyFor = (kind: string, name: string): string | undefined =>
  problems().problems.find(({ object }) => object?.kind === kind && object.name === name)?.remedy
const findingOn = (kind: string, name: string) =>
  labReport(lab.cluster).report.problems.find(
    ({ diagnosis: { origin } }) => origin.kind === kind && origin.metadata.name === name,
  )?.diagnosis
const hintAfter = async (line: string): Promise<string | undefined> =>
  (await lab.cluster.kernel.settle(hintedTerminal(lab.cluster)(line))).hint?.text

const definition = (group: string, kind: string, plural: string): string => `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: ${plural}.${group}, annotations: {api-approved.kubernetes.io: unapproved}}
spec:
  group: ${group}
  scope: Namespaced
  names: {kind: ${kind}, plural: ${plural}}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]`
const object = (apiVersion: string, kind: string, name: string, rest: string): string =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: ${name}}\n${rest}`
const claim = (name: string, className: string): string =>
  object(
    'v1',
    'PersistentVolumeClaim',
    name,
    `spec: {storageClassName: ${className}, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}`,
  )
const applyAll = (...documents: string[]): string => apply(documents.join('\n---\n'))

async function startLab(): Promise<void> {
  lab = await bootedLab({ workers: 1, freeze: false })
  await ok(`${applyAll(
    definition('snapshot.storage.k8s.io', 'VolumeSnapshot', 'volumesnapshots'),
    definition('gateway.networking.k8s.io', 'Gateway', 'gateways'),
    definition('monitoring.coreos.com', 'Prometheus', 'prometheuses'),
    definition('example.com', 'Widget', 'widgets'),
  )} sleep 5
    minikube addons disable metrics-server
    kubectl create deployment web --image=nginx
    kubectl expose deployment web --port 80 --type LoadBalancer
    kubectl autoscale deployment web --max 3 --cpu 50%
    kubectl create ingress web --rule '/=web:80'
    kubectl create ingress other --class alb --rule '/=web:80'
    ${applyAll(
      object('snapshot.storage.k8s.io/v1', 'VolumeSnapshot', 'backup', 'spec: {}'),
      object('gateway.networking.k8s.io/v1', 'Gateway', 'edge', 'spec: {gatewayClassName: orrery}'),
      object('storage.k8s.io/v1', 'StorageClass', 'gp3', 'provisioner: ebs.csi.aws.com'),
      claim('cloud', 'gp3'),
      claim('block', 'disk'),
      claim('typo', 'standrad'),
      claim('unused', 'standard'),
      object('example.com/v1', 'Widget', 'plain', 'spec: {}'),
      object('monitoring.coreos.com/v1', 'Prometheus', 'first', 'spec: {}'),
      object('monitoring.coreos.com/v1', 'Prometheus', 'second', 'spec: {}'),
      object('v1', 'Service', 'first', 'spec: {selector: {prometheus: first}, ports: [{port: 9090}]}'),
      object(
        'policy/v1',
        'PodDisruptionBudget',
        'first',
        'spec: {minAvailable: 1, selector: {matchLabels: {prometheus: first}}}',
      ),
    )}
    kubectl create serviceaccount keeper
    kubectl create deployment keeper --image=quay.io/prometheus-operator/prometheus-operator:v0.85.0
    kubectl set serviceaccount deployment keeper keeper
    kubectl create clusterrole keeper --verb='*' --resource=prometheuses
    kubectl create clusterrolebinding keeper --clusterrole=keeper --serviceaccount=default:keeper
    sleep 70`)
}

beforeAll(startLab)

/** The remedy's offer, which Problems, its text form and the hint must all repeat. */
async function repeatedOffer(kind: string, name: string, word: string): Promise<string> {
  const { offer } = findingOn(kind, name)!.remedy!
  expect(remedyFor(kind, name)).toContain(offer)
  expect(problemsText(problems())).toContain(offer)
  expect(await hintAfter(`kubectl get ${word} ${name}`)).toContain(offer)
  return offer
}

test.each([
  ['Service', 'web', 'svc', ['orrery addon enable LAB load-balancer']],
  ['Ingress', 'web', 'ing', ['orrery addon enable LAB ingress']],
  ['Ingress', 'other', 'ingress', ['orrery addon enable LAB ingress', '`nginx`']],
  ['VolumeSnapshot', 'backup', 'volumesnapshots', ['orrery addon enable LAB volume-snapshots']],
  ['Gateway', 'edge', 'gateway', ['orrery addon enable LAB gateway-api']],
  ['PersistentVolumeClaim', 'block', 'pvc', ['orrery addon enable LAB volume-snapshots']],
  ['PersistentVolumeClaim', 'cloud', 'pvc', ['`ebs.csi.aws.com`', '`standard`']],
  ['HorizontalPodAutoscaler', 'web', 'hpa', ['minikube addons enable metrics-server']],
])('%s %s names its remedy', async (kind, name, word, names) => {
  expect(await repeatedOffer(kind, name, word)).toMatch(naming(...names))
})

test('wording: what is not simulated says so', async () => {
  expect(remedyFor('PersistentVolumeClaim', 'cloud')).toContain('not simulate the provisioner')
  expect(await repeatedOffer('Prometheus', 'first', 'prometheuses')).toContain('Orrery does not simulate that operator')
  expect(findingOn('Prometheus', 'first')?.cause).toContain('runs as a placeholder')
})

test('a wait that runs out of time names it too', async () => {
  const line = "kubectl wait ingress/web --for=jsonpath='{.status.loadBalancer.ingress}' --timeout=2s"
  expect(await hintAfter(line)).toContain('orrery addon enable LAB ingress')
})

test("a placeholder's resources are one warning, with the Service and budget that wait for its pods", () => {
  const found = problems().problems.filter(({ object }) => ['first', 'second'].includes(object?.name ?? ''))
  expect(found).toMatchObject([{ severity: 'warning', cause: expect.stringContaining('prometheus-operator:v0.85.0') }])
  expect(findingOn('Prometheus', 'first')?.code).toBe('not-simulated')
  expect(found[0]!.affected.map(({ kind, name }) => `${kind} ${name}`).sort()).toEqual([
    'PodDisruptionBudget first',
    'Prometheus second',
    'Service first',
  ])
})

test('a typo, and what lacks nothing, get no remedy', async () => {
  expect(remedyFor('PersistentVolumeClaim', 'typo')).toBeUndefined()
  for (const target of ['pvc typo', 'pvc unused', 'widgets', 'svc kubernetes'])
    expect(await hintAfter(`kubectl get ${target}`)).toBeUndefined()
})

test('the same objects on a real cluster get none', () => {
  const report = reportOf(labSnapshot(lab.cluster, { lab: () => undefined }))
  const findings = [...report.others, ...report.problems.map(({ diagnosis }) => diagnosis)]
  expect(findings).toContainEqual(
    expect.objectContaining({ code: 'no-address', origin: expect.objectContaining({ kind: 'Service' }) }),
  )
  expect(findings.filter(({ code, remedy }) => remedy || code === 'not-simulated')).toEqual([])
  expect(problemsText(problemList(report), { isVerbose: true })).not.toMatch(/orrery addon|placeholder|minikube/)
})

test('kubeadm init in an installed cluster names the bare lab', async () => {
  expect(await fails('kubeadm init')).toMatch(/Port 6443 is in use[^]*--spec bare/)
})

test('a remedy goes once it is applied', async () => {
  const shared = lab
  onTestFinished(() => void (lab = shared))
  await startLab()
  await ok('for name in ingress metallb metrics-server; do minikube addons enable $name; done; sleep 70')
  for (const kind of ['Service', 'Ingress', 'HorizontalPodAutoscaler']) expect(remedyFor(kind, 'web')).toBeUndefined()
  expect(await hintAfter('kubectl get svc,ing,hpa web')).toBeUndefined()
})
