import { expect, test } from 'vitest'
import type { Node, Pod } from '../../../../main/api/generated/types.ts'
import { describeDrain, type Drain, type Fate } from '../../../../renderer/objects/answers/drain/drain.ts'
import { drainedPods, podsToTry } from '../../../../renderer/objects/answers/drain/plan.ts'
import { budgetPods } from '../../../../renderer/objects/candidates/budget-pods.ts'
import type { Budget } from '../../../../renderer/objects/candidates/eviction.ts'
import { chosenCount } from '../../../../renderer/objects/candidates/selection.ts'
import { byCode } from '../../../support/facts.ts'
import { CandidatesLab, podSpec, roundsOf } from './lab.ts'

const node = 'worker-1'

/** A workload with its budgets. Its pods start on the drained node, since the others are cordoned. */
function randomWorkload(lab: CandidatesLab, name: string): object[] {
  const { random } = lab
  const kind = random.pick(['Deployment', 'Deployment', 'Deployment', 'StatefulSet', 'DaemonSet', 'Pod', 'Job'])
  const labels = { app: name }
  const selector = { matchLabels: labels }
  const isFinite = kind === 'Pod' || kind === 'Job'
  const spec = podSpec(
    {
      ...lab.maybe(0.2, { nodeSelector: { 'kubernetes.io/hostname': node } }),
      ...lab.maybe(0.2, { volumes: [{ name: 'v', emptyDir: {} }] }),
      ...(isFinite && { restartPolicy: 'Never' }),
    },
    {
      ...lab.maybe(0.15, { readinessProbe: { tcpSocket: { port: 1 } } }),
      ...(isFinite && lab.maybe(0.3, { command: ['true'] })),
    },
  )
  const template = { metadata: { labels }, spec }
  const workloads: Record<string, object> = {
    Pod: {
      apiVersion: 'v1',
      spec,
      metadata: { name, labels, ...lab.maybe(0.3, { finalizers: ['example.com/keep'] }) },
    },
    Job: { apiVersion: 'batch/v1', spec: { template, backoffLimit: random.below(2) } },
    DaemonSet: { spec: { selector, template } },
    StatefulSet: { spec: { selector, template, replicas: 1 + random.below(3), podManagementPolicy: 'Parallel' } },
    Deployment: { spec: { selector, template, replicas: 1 + random.below(3) } },
  }
  const budgets = Array.from({ length: random.pick([0, 0, 0, 1, 1, 1, 1, 2]) }, (_, index) => ({
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name: `${name}-${index}` },
    spec: {
      selector,
      ...random.pick([
        { minAvailable: 1 },
        { minAvailable: '50%' },
        { maxUnavailable: 1 },
        { maxUnavailable: 1 },
        { maxUnavailable: 0 },
      ]),
      ...lab.maybe(0.3, { unhealthyPodEvictionPolicy: 'AlwaysAllow' }),
    },
  }))
  return [{ apiVersion: 'apps/v1', kind, metadata: { name }, ...workloads[kind] }, ...budgets]
}

function forecast(lab: CandidatesLab): Drain {
  const reader = lab.read()
  const drained = lab.get<Node>('Node', node)
  const pods = drainedPods(drained, reader)
  return describeDrain(drained, pods, lab.lab.cluster.debugger.tryPods({ pods: podsToTry(pods), drain: node }), reader)
}

test(
  'the forecast equals what kubectl drain does, and budgets count as their controller does',
  { timeout: 900_000 },
  async () => {
    const lab = await CandidatesLab.boot()
    const seen = new Set<Fate>()
    const list = <T>(type: string): readonly T[] => lab.read().listOf(type, 'default') as readonly T[]
    for (let round = 0; round < roundsOf(14); round++) {
      await lab.kubectl(`uncordon ${node} && kubectl cordon worker-2 worker-3`)
      const objects = ['a', 'b', 'c'].flatMap((name) => randomWorkload(lab, `${name}${round}`))
      await lab.create(...objects)
      await lab.wait(20_000)
      await lab.kubectl('uncordon worker-2 worker-3')
      await lab.wait(2_000)
      for (const budget of list<Budget>('PodDisruptionBudget.policy')) {
        const { candidates = [] } = budgetPods(budget, lab.read(), lab.lab.cluster.kernel.now()) ?? {}
        if (budget.status?.conditions?.[0]?.reason !== 'SyncFailed' && !budget.metadata.name.endsWith('-1'))
          expect(chosenCount(candidates), JSON.stringify(budget)).toBe(budget.status?.currentHealthy)
      }

      const before = list<Pod>('Pod')
      const drain = forecast(lab)
      const context = JSON.stringify({ round, drain, objects })
      for (const flag of drain.command.split(' ').slice(3)) {
        const { err } = await lab.run(`${drain.command.replace(flag, '')} --dry-run=client`)
        const named = drain.candidates.filter(({ reference }) => new RegExp(`/${reference.name}(,|\\s)`).test(err))
        expect(named, context).toEqual(drain.candidates.filter(({ reason }) => reason.includes(flag)))
      }
      const { code, err } = await lab.run(`${drain.command} --timeout=40s`)
      await lab.wait(3_000)
      const possible = byCode(drain.finishes, { yes: [true], no: [false], maybe: [true, false] })
      expect(possible, `${err} ${context}`).toContain(code === 0)

      const after = list<Pod>('Pod')
      const isOld = ({ metadata }: Pod): boolean => before.some((each) => each.metadata.uid === metadata.uid)
      for (const { reference, fate } of drain.candidates.filter((each) => each.reference.namespace === 'default')) {
        seen.add(fate)
        const app = before.find(({ metadata }) => metadata.name === reference.name)?.metadata.labels?.['app']
        const family = after.filter(({ metadata }) => metadata.labels?.['app'] === app)
        const old = family.find((pod) => isOld(pod) && pod.metadata.name === reference.name)
        const nodes = family.filter((pod) => !isOld(pod)).map(({ spec }) => spec?.nodeName)
        const isUntouched = old !== undefined && !old.metadata.deletionTimestamp
        const happened: Record<Fate, boolean> = {
          skipped: isUntouched,
          blocked: isUntouched,
          stuck: Boolean(old?.metadata.deletionTimestamp),
          stalls: nodes.length > 0 && family.some(isOld),
          'may-stall': nodes.length > 0,
          lost: !old && nodes.length === 0,
          removed: !old && nodes.length === 0,
          homeless: !old && nodes.includes(undefined),
          returns: !old && nodes.includes(node),
          replaced: !old && nodes.length > 0 && nodes.every((each) => each && each !== node),
        }
        expect(happened[fate], `${reference.name} ${fate} ${err} ${context}`).toBe(true)
      }
      await lab.kubectl('delete pdb,deploy,sts,ds,job --all && kubectl delete pods --all --wait=false')
      for (const { metadata } of list<Pod>('Pod').filter((pod) =>
        pod.metadata.finalizers?.includes('example.com/keep'),
      ))
        await lab.kubectl(`patch pod ${metadata.name} -p '{"metadata":{"finalizers":null}}'`)
      await lab.wait(5_000)
    }
    expect([...seen]).toEqual(expect.arrayContaining(['skipped', 'blocked', 'lost', 'replaced']))
  },
)

test.for([
  ['Honor', 'replaced'],
  ['Ignore', 'homeless'],
] as const)('with nodeTaintsPolicy %s, a spread pod is %s, as after the drain', async ([nodeTaintsPolicy, fate]) => {
  const lab = await CandidatesLab.boot()
  const labels = { app: 'web' }
  const selector = { matchLabels: labels }
  const spread = { maxSkew: 1, topologyKey: 'kubernetes.io/hostname', whenUnsatisfiable: 'DoNotSchedule' }
  const spec = podSpec({
    tolerations: [{ key: 'node-role.kubernetes.io/control-plane' }],
    topologySpreadConstraints: [{ ...spread, nodeTaintsPolicy, labelSelector: selector }],
  })
  await lab.create({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web' },
    spec: { selector, replicas: 4, template: { metadata: { labels }, spec } },
  })
  await lab.wait(20_000)

  const forecasts = forecast(lab).candidates.filter(({ reference }) => reference.namespace === 'default')
  expect(forecasts.map((each) => each.fate)).toEqual([fate])
  await lab.kubectl(`drain ${node} --ignore-daemonsets --delete-emptydir-data`)
  await lab.wait(10_000)
  const pods = lab.read().listOf('Pod', 'default') as readonly Pod[]
  expect(pods.filter((pod) => !pod.spec?.nodeName)).toHaveLength(fate === 'homeless' ? 1 : 0)
})

test('a forecast changes nothing in the run', async () => {
  async function digestOf(looks: boolean): Promise<string> {
    const lab = await CandidatesLab.boot({ digest: true })
    await lab.kubectl('create deployment web --image=nginx --replicas=4')
    for (const replicas of [6, 9]) {
      await lab.wait(5_000)
      if (looks) expect(forecast(lab).candidates.map(({ fate }) => fate)).toContain('replaced')
      await lab.kubectl(`scale deployment web --replicas=${replicas}`)
    }
    await lab.wait(5_000)
    return lab.lab.traceDigest()
  }
  expect(await digestOf(true)).toBe(await digestOf(false))
})
