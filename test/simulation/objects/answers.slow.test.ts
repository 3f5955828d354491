/** Holds the answers' predictions against a running cluster. SEED and COUNT choose the random objects. */
import { beforeAll, expect, test } from 'vitest'
import type { ConfigMap, Container, Job, Node, Pod, Volume } from '../../../main/api/generated/types.ts'
import { configMapKind } from '../../../main/api/kinds/core/config/config-map.ts'
import { podKind } from '../../../main/api/kinds/core/pod/pod.ts'
import { apiVersionOf } from '../../../main/api/kinds/kind.ts'
import { ownerReference } from '../../../main/api/machinery/object.ts'
import { Random } from '../../../main/kernel/random.ts'
import { previewOf, refusalOf } from '../../../renderer/objects/answers/deletion/preview.ts'
import { waitsOf, waitVerdict } from '../../../renderer/objects/answers/deletion/waiting.ts'
import { dataLossOf } from '../../../renderer/objects/answers/frame/data-use.ts'
import { withAuthors } from '../../../renderer/objects/answers/managers/authors.ts'
import { managedLines } from '../../../renderer/objects/answers/managers/managed-lines.ts'
import { noManager } from '../../../renderer/objects/answers/managers/origins.ts'
import { outlooks } from '../../../renderer/objects/answers/outlook/outlooks.ts'
import { outlookQuestions, type OutlookId } from '../../../renderer/objects/answers/outlook/questions.ts'
import type { DueAt } from '../../../renderer/objects/answers/outlook/subject.ts'
import { clockText } from '../../../main/text/time.ts'
import { shortfallOf } from '../../../renderer/objects/answers/scaling/follow-through.ts'
import { typeName, type ObjectReader } from '../../../main/explain/objects/relations/object-reader.ts'
import { loadKinds } from '../../../renderer/shared/api/kinds.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { readerOf } from '../../../renderer/testing/object-reader.ts'
import { runInSequence } from '../../support/sequence.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine } from '../support/test-terminal.ts'

const seed = Number(process.env.SEED ?? 1)
const count = Number(process.env.COUNT ?? 16)
let lab: SimulatedLab

runInSequence()

beforeAll(async () => {
  ;[lab] = await Promise.all([bootedLab(), loadKinds()])
  await wait(30_000)
})

const wait = (ms: number): Promise<unknown> => lab.cluster.kernel.runFor(ms)
const now = (): number => lab.cluster.kernel.now()

async function sh(line: string): Promise<string> {
  const { out, err, code } = await runOnMachine(lab, line, 'controlplane')
  expect(code, `${line}: ${err}`).toBe(0)
  return out
}

function listed(type?: string): ApiObject[] {
  const { objects } = lab.cluster.load
  return [...objects.kinds()]
    .filter((kind) => (type ? typeName(kind) === type : kind.kind !== 'Event'))
    .flatMap((kind) => objects.list(kind).map((item) => ({ ...item, kind: kind.kind, apiVersion: apiVersionOf(kind) })))
}
const read = (): ObjectReader => readerOf(listed())
const get = <T = object>(type: string, name: string): T & ApiObject =>
  listed(type).find(({ metadata }) => metadata.name === name) as T & ApiObject

test.each(['Background', 'Foreground', 'Orphan'] as const)(
  'the preview equals what a %s deletion removes',
  async (propagationPolicy) => {
    const totals = { removed: 0, kept: 0 }
    for (let round = 0; round < count; round++) {
      const random = new Random(seed * 1_000 + round)
      const prefix = `${propagationPolicy.toLowerCase()}-${round}-`
      // With several owners, or without blocking, the order of events decides what an orphan finalizer keeps.
      const isTree = random.below(3) === 0
      const made: ConfigMap[] = []
      const referenceTo = (owner: ConfigMap) => ({
        ...ownerReference(owner),
        controller: false,
        blockOwnerDeletion: isTree || random.below(2) === 0,
      })
      for (let index = 0; index < 9; index++) {
        const owners = new Set(
          Array.from({ length: index === 0 ? 0 : isTree ? 1 : random.below(3) }, () => random.pick(made)),
        )
        const finalizers = isTree ? random.pick([[], [], ['orphan'], ['foregroundDeletion']]) : []
        const metadata = {
          name: prefix + index,
          namespace: 'default',
          finalizers,
          ownerReferences: [...owners].map(referenceTo),
        }
        made.push(await lab.settle(lab.client.create(configMapKind, { apiVersion: 'v1', kind: 'ConfigMap', metadata })))
      }
      if (!isTree && random.below(2) === 0) {
        const metadata = { ownerReferences: [referenceTo(random.pick(made.slice(1)))] }
        await lab.settle(lab.client.patch(configMapKind, `${prefix}0`, 'default', 'merge', { metadata }))
      }
      await wait(2_000)
      const names = (): string[] =>
        listed('ConfigMap').flatMap(({ metadata: { name } }) => (name.startsWith(prefix) ? [name] : []))
      const [root, before] = [prefix + random.below(3), names()]
      const { removed, kept } = previewOf(get('ConfigMap', root), read(), propagationPolicy)
      await lab.settle(lab.client.delete(configMapKind, root, 'default', { propagationPolicy }))
      await wait(10_000)
      const left = names()
      expect([root, ...removed.map(({ object }) => object.metadata.name)].sort(), `round ${round}`).toEqual(
        before.filter((name) => !left.includes(name)).sort(),
      )
      totals.removed += removed.length
      totals.kept += kept.length
    }
    expect(totals.kept).toBeGreaterThan(0)
    expect(totals.removed > 0).toBe(propagationPolicy !== 'Orphan')
  },
)

function randomUser(random: Random, name: string, kind: string): Pod {
  const key = kind === 'Secret' ? 'secret' : 'configMap'
  const reference = () => ({ name: 'data', optional: random.below(2) === 0 })
  const variables = (): Partial<Container> =>
    random.pick([
      {},
      {},
      { envFrom: [{ [`${key}Ref`]: reference() }] },
      { env: [{ name: 'K', valueFrom: { [`${key}KeyRef`]: { ...reference(), key: 'K' } } }] },
    ])
  const source = reference()
  const volume = random.pick<Omit<Volume, 'name'>>([
    { emptyDir: {} },
    { projected: { sources: [{ [key]: source }] } },
    kind === 'Secret' ? { secret: { secretName: 'data', optional: source.optional } } : { configMap: source },
  ])
  const volumeMounts = random.pick([
    [],
    [{ name: 'v', mountPath: '/d' }],
    [{ name: 'v', mountPath: '/d' }],
    [{ name: 'v', mountPath: '/d/K', subPath: 'K' }],
  ])
  const command = ['sh', '-c', 'until [ -e /tmp/stop ]; do sleep 5; done']
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: 'default', labels: { test: 'data' } },
    spec: {
      terminationGracePeriodSeconds: 1,
      volumes: [{ name: 'v', ...volume }],
      initContainers:
        random.below(4) === 0 ? [{ name: 'init', image: 'busybox', command: ['true'], ...variables() }] : [],
      containers: [
        { name: 'c', image: 'busybox', command, volumeMounts: volume.emptyDir ? [] : volumeMounts, ...variables() },
      ],
    },
  }
}

test.each(['ConfigMap', 'Secret'])('pods do what is predicted when a %s is deleted', async (kind) => {
  const random = new Random(seed + kind.length)
  await sh(`kubectl create ${kind === 'Secret' ? 'secret generic' : 'configmap'} data --from-literal=K=value`)
  const pods = Array.from({ length: count }, (_, index) => randomUser(random, `${kind.toLowerCase()}-${index}`, kind))
  for (const pod of pods) await lab.settle(lab.client.create(podKind, pod))
  await sh('kubectl wait pod -l test=data --for=condition=Ready --timeout=55s')
  const sees = async (name: string): Promise<{ variable: boolean; file: boolean }> => {
    const out = await sh(`kubectl exec ${name} -c c -- sh -c 'echo "variable=$K file=$(cat /d/K 2>/dev/null)"'`)
    return { variable: out.includes('variable=value'), file: out.includes('file=value') }
  }
  const waiting = (name: string): string | undefined => {
    const { initContainerStatuses = [], containerStatuses = [] } = get<Pod>('Pod', name).status ?? {}
    return [...initContainerStatuses, ...containerStatuses].find(({ state }) => state?.waiting)?.state?.waiting?.reason
  }
  const cases = []
  for (const pod of pods) {
    const { name } = pod.metadata
    const loss = dataLossOf(get<Pod>('Pod', name), { kind, name: 'data' })
    const before = await sees(name)
    expect(before, name).toEqual({ variable: Boolean(loss.variables), file: Boolean(loss.files) })
    cases.push({ pod, name, loss, before, label: JSON.stringify([loss, pod.spec]) })
  }

  await sh(`kubectl delete ${kind} data`)
  await wait(95_000)
  for (const { pod, name, loss, label } of cases) {
    expect(await sees(name), label).toEqual({ variable: loss.variables === 'kept', file: loss.files === 'kept' })
    await sh(`kubectl exec ${name} -c c -- touch /tmp/stop`)
    await lab.settle(lab.client.create(podKind, { ...pod, metadata: { ...pod.metadata, name: `new-${name}` } }))
  }
  await wait(60_000)
  for (const { name, loss, before, label } of cases) {
    const restarts = get<Pod>('Pod', name).status?.containerStatuses?.[0]?.restartCount
    expect(restarts, label).toBe(loss.restart === 'fails' ? 0 : 1)
    // The kubelet backs off between attempts.
    if (loss.restart === 'fails')
      expect(waiting(name), label).toMatch(/^(CreateContainerConfigError|CrashLoopBackOff)$/)
    else {
      const after = await sees(name)
      if (loss.restart === 'without') expect(after, label).not.toEqual(before)
      else expect(after, label).toEqual(before)
    }
    const fresh = `new-${name}`
    if (loss.start === 'mount-fails') expect(waiting(fresh), label).toMatch(/^(ContainerCreating|PodInitializing)$/)
    else if (loss.start === 'config-fails') expect(waiting(fresh), label).toBe('CreateContainerConfigError')
    else expect(await sees(fresh), label).toEqual({ variable: false, file: false })
  }
  expect(new Set(cases.map(({ loss }) => loss.start)).size).toBeGreaterThan(2)
  await sh('kubectl delete pod -l test=data')
})

test.each(['ConfigMap', 'Secret'])('pods see an edit of a %s when predicted', async (kind) => {
  const random = new Random(seed + 2 * kind.length)
  const create = `kubectl create ${kind === 'Secret' ? 'secret generic' : 'configmap'} data`
  await sh(`${create} --from-literal=K=old`)
  const names = Array.from({ length: count }, (_, index) => `edit-${kind.toLowerCase()}-${index}`)
  for (const name of names) await lab.settle(lab.client.create(podKind, randomUser(random, name, kind)))
  await sh('kubectl wait pod -l test=data --for=condition=Ready --timeout=55s')
  const { effects } = outlooks['data-change'](get(kind, 'data') as never, read(), now)
  await sh(`${create} --from-literal=K=new --dry-run=client -o yaml | kubectl replace -f -`)
  await wait(95_000)
  for (const name of names) {
    const reads = (label: string): boolean =>
      effects.some((each) => each.label === label && each.objects?.some((pod) => pod?.metadata.name === name))
    const file = reads('Files') ? 'new' : reads('subPath') ? 'old' : ''
    const seen = await sh(`kubectl exec ${name} -c c -- sh -c 'echo "$K,$(cat /d/K 2>/dev/null)"'`)
    expect(seen, name).toBe(`${reads('Variables') ? 'old' : ''},${file}\n`)
    expect(get<Pod>('Pod', name).status?.containerStatuses?.[0]?.restartCount).toBe(0)
  }
  expect(effects.length).toBeGreaterThan(1)
  await sh(`kubectl delete pod -l test=data && kubectl delete ${kind} data`)
})

test('what is said to come back does, and what is said to be refused is', async () => {
  await sh(
    'kubectl create deployment web --image=nginx && kubectl expose deployment web --port=80 && kubectl rollout status deployment web',
  )
  const owned = (type: string): ApiObject => listed(type).find(({ metadata }) => metadata.name.startsWith('web'))!
  const inDefault = (type: string): number =>
    listed(type).filter(({ metadata }) => metadata.namespace === 'default').length
  for (const [type, find] of [
    ...['Pod', 'ReplicaSet.apps', 'EndpointSlice.discovery.k8s.io', 'Endpoints'].map(
      (each) => [each, () => owned(each)] as const,
    ),
    ['ConfigMap', () => get('ConfigMap', 'kube-root-ca.crt')],
    ['Service', () => get('Service', 'kubernetes')],
    ['ServiceAccount', () => get('ServiceAccount', 'default')],
  ] as const) {
    const [object, before] = [find(), inDefault(type)]
    expect(previewOf(object, read(), 'Background').verdict, type).toMatch(
      /(creates|publishes) .*(at once|within seconds)/,
    )
    await sh(`kubectl delete ${type} ${object.metadata.name} -n ${object.metadata.namespace}`)
    await wait(15_000)
    expect(inDefault(type), type).toBe(before)
  }
  expect(refusalOf(get('PriorityClass.scheduling.k8s.io', 'system-node-critical'))).toMatch('refuses')
  expect((await runOnMachine(lab, 'kubectl delete pc system-node-critical', 'controlplane')).err).toMatch(
    '"system-node-critical" is forbidden: this is a system priority class and cannot be deleted',
  )
})

test('a deleted account and priority class stop what is predicted', async () => {
  const overrides = JSON.stringify({ spec: { serviceAccountName: 'robot', priorityClassName: 'high' } })
  const run = (name: string): string =>
    `kubectl run ${name} --image=curlimages/curl --overrides='${overrides}' --command -- sleep 9999`
  await sh(
    `kubectl create sa robot && kubectl create pc high --value=9 && ${run('caller')} && kubectl wait pod caller --for=condition=Ready`,
  )
  const call = (): Promise<string> =>
    sh(
      `kubectl exec caller -- sh -c 'curl -sk -o /dev/null -w "%{http_code}" -H "Authorization: Bearer $(cat /var/run/secrets/kubernetes.io/serviceaccount/token)" https://kubernetes.default/api'`,
    )
  expect(await call()).toBe('200')
  for (const [type, name] of [
    ['PriorityClass.scheduling.k8s.io', 'high'],
    ['ServiceAccount', 'robot'],
  ] as const) {
    expect(previewOf(get(type, name), read(), 'Background').verdict).toMatch('New copies of Pod caller are refused.')
    await sh(`kubectl delete ${type} ${name}`)
    expect((await runOnMachine(lab, run('late'), 'controlplane')).err).toMatch(new RegExp(`forbidden.*${name}`))
  }
  await wait(15_000)
  expect(await call()).toBe('401')
})

test('every field of an ordinary object has a known author', async () => {
  const limits = [{ type: 'Container', default: { memory: '64Mi' } }]
  const range = JSON.stringify({ apiVersion: 'v1', kind: 'LimitRange', metadata: { name: 'small' }, spec: { limits } })
  await sh(`kubectl create ns fields && sleep 2 && echo '${range}' | kubectl create -n fields -f - && sleep 1`)
  for (const [name, verb] of [
    ['created', 'create'],
    ['applied', 'apply --server-side'],
  ])
    for (const made of [
      `run ${name} --image=nginx`,
      `create service nodeport ${name} --tcp=80`,
      `create job ${name} --image=busybox`,
      `create deployment ${name} --image=nginx`,
    ])
      await sh(`kubectl ${made} --dry-run=client -o yaml | kubectl ${verb} -n fields -f -`)
  await wait(20_000)
  const reader = read()
  const authorsOf = (object: ApiObject) =>
    withAuthors(
      object,
      managedLines(object, (path) => /selector|fieldRef/i.test(path.at(-1)!)),
      reader,
    )
  const unknown = listed()
    .filter(({ metadata }) => metadata.namespace === 'fields')
    .flatMap((object) =>
      authorsOf(object).flatMap(({ path, authors }) => (authors[0] === noManager ? `${object.kind} ${path}` : [])),
    )
  expect(unknown).toEqual([])
  const lineOf = (type: string, name: string, path: string) =>
    authorsOf(get(type, name)).find((line) => line.path === path && line.value)
  for (const [type, name, path, author, doubt] of [
    ['Pod', 'created', 'spec.nodeName', 'scheduler (Binding)'],
    ['Pod', 'created', 'spec.containers.image', 'kubectl-create'],
    ['Pod', 'created', 'spec.containers.imagePullPolicy', 'kubectl-create', 'default'],
    ['Pod', 'applied', 'spec.containers.imagePullPolicy', 'API default'],
    ['Pod', 'created', 'spec.containers.resources.limits.memory', 'LimitRanger admission'],
    ['Pod', 'created', 'spec.tolerations.tolerationSeconds', 'DefaultTolerationSeconds admission'],
    ['Pod', 'created', 'spec.serviceAccountName', 'ServiceAccount admission'],
    ['Service', 'created', 'spec.clusterIP', 'API server (allocated)'],
    ['Service', 'applied', 'spec.ports.nodePort', 'API server (allocated)'],
  ] as const) {
    const line = lineOf(type, name, path)
    expect.soft([line?.authors, line?.doubt?.label], `${name} ${path}`).toEqual([[author], doubt])
  }
  expect(lineOf('Pod', 'created', 'spec.containers.resources.limits.memory')?.origin?.responsible?.metadata.name).toBe(
    'small',
  )
})

test('a namespace that stays is traced to the finalizer that holds it', async () => {
  await sh(
    `kubectl patch -n fields service created -p '{"metadata":{"finalizers":["example.com/hold"]}}' && kubectl delete ns fields --wait=false`,
  )
  await wait(90_000)
  expect(waitVerdict(waitsOf(get('Namespace', 'fields'), read()), now())).toMatch(
    /^The finalizer kubernetes waits for Service created\. .* example\.com\/hold\. The client kubectl-patch added it/,
  )
  await sh(
    `kubectl patch -n fields service created -p '{"metadata":{"finalizers":null}}' && kubectl wait --for=delete ns/fields --timeout=55s`,
  )
})

test('replicas that a quota refuses are missing', async () => {
  await sh(
    'kubectl create ns tight && kubectl create quota few -n tight --hard=pods=2 && sleep 5 && kubectl create deployment crowd -n tight --image=nginx --replicas=5',
  )
  await wait(20_000)
  expect(shortfallOf(get('Deployment.apps', 'crowd'), read())?.text).toBe('3 of the 5 pods are missing')
})

const dueAt: DueAt = ({ kind, metadata: { namespace, name } }, label) =>
  lab.cluster.observer
    .countdowns()
    .find((each) => each.object === `${kind}/${namespace}/${name}` && each.label === label)?.at

test("a Job's next pod comes when predicted", async () => {
  await sh('kubectl create job flaky --image=busybox -- false')
  const pods = (): Pod[] => listed('Pod').filter(({ metadata }) => metadata.name.startsWith('flaky')) as Pod[]
  for (let failures = 1; failures <= 3; failures++) {
    await lab.until(() => get<Job>('Job.batch', 'flaky').status?.failed === failures, 120_000)
    await wait(2_000)
    const job = get('Job.batch', 'flaky')
    const predicted = dueAt(job, 'retries')!
    expect(outlooks.retries(job as never, read(), now, dueAt).verdict).toContain(`is due at ${clockText(predicted)}`)
    await lab.until(() => pods().length > failures, 120_000)
    expect(Math.abs(now() - predicted)).toBeLessThan(2_000)
  }
})

test('the pods of a failed node are evicted when predicted', async () => {
  const random = new Random(seed)
  const names = Array.from({ length: 6 }, (_, index) => `tenant-${index}`)
  for (const name of names) {
    const tolerationSeconds = random.pick([undefined, 20, 45, 100])
    const tolerations =
      random.below(4) === 0
        ? []
        : [{ key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute', tolerationSeconds }]
    await sh(
      `kubectl run ${name} --image=nginx --overrides='${JSON.stringify({ spec: { nodeName: 'worker-2', tolerations } })}'`,
    )
  }
  await wait(20_000)
  await runOnMachine(lab, 'systemctl stop kubelet', 'worker-2')
  const taints = () => get<Node>('Node', 'worker-2').spec?.taints?.filter(({ effect }) => effect === 'NoExecute') ?? []
  await lab.until(() => taints().length > 0, 120_000)
  await wait(1_000)
  const predicted = names.map((name) => dueAt(get('Pod', name), 'evicted'))
  for (const [index, at] of predicted.entries())
    expect(outlooks['pod-node-failure'](get('Pod', names[index]!) as never, read(), now, dueAt).verdict).toContain(
      at ? `is evicted at ${clockText(at)}` : 'never evicted',
    )
  await wait(320_000)
  for (const [index, name] of names.entries()) {
    const { deletionTimestamp, deletionGracePeriodSeconds = 0 } = get<Pod>('Pod', name).metadata
    expect(deletionTimestamp === undefined, name).toBe(predicted[index] === undefined)
    if (!deletionTimestamp) continue
    expect(
      Math.abs(Date.parse(deletionTimestamp) - deletionGracePeriodSeconds * 1_000 - predicted[index]!),
      name,
    ).toBeLessThan(2_000)
    expect(waitVerdict(waitsOf(get('Pod', name), read()), now())).toMatch('worker-2, which is not Ready')
  }
})

test('every object of the cluster gets whole sentences', () => {
  const reader = read()
  const objects = listed()
  const verdicts = objects.flatMap((object) => [
    previewOf(object, reader, 'Background').verdict,
    ...Object.entries(outlookQuestions)
      .filter(([, { appliesTo }]) => appliesTo(object))
      .map(([id]) => outlooks[id as OutlookId](object as never, reader, now).verdict),
  ])
  expect(verdicts.length).toBeGreaterThan(objects.length)
  expect(verdicts.filter((text) => /undefined|NaN|\[object|\.\.|  |[^.]$/.test(text))).toEqual([])
})
