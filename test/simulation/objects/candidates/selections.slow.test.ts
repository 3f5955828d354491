import { beforeAll, expect, test } from 'vitest'
import type { PersistentVolume, PersistentVolumeClaim, Pod } from '../../../../main/api/generated/types.ts'
import { controllerOf } from '../../../../main/api/machinery/object.ts'
import { whyPending, whyThisNode } from '../../../../renderer/objects/answers/pending/placement.ts'
import type { Candidate } from '../../../../renderer/objects/candidates/candidate.ts'
import { selectionOf } from '../../../../renderer/objects/candidates/selections.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { CandidatesLab, podSpec, roundsOf } from './lab.ts'

const workers = ['worker-1', 'worker-2', 'worker-3']
const options = { timeout: 600_000 }
let lab: CandidatesLab
beforeAll(async () => void (lab = await CandidatesLab.boot()), 120_000)

const rowsOf = (object: ApiObject): readonly Candidate[] =>
  selectionOf(object, lab.read(), lab.lab.cluster.kernel.now())?.candidates ?? []
const namesOf = (rows: readonly Candidate[], test: (row: Candidate) => boolean): string[] =>
  rows
    .filter(test)
    .map(({ reference }) => reference.name)
    .sort()

test(
  'the volume in the table, or one that its wording calls a tie, is the one that the claim gets',
  options,
  async () => {
    const { random } = lab
    const storageClass = {
      apiVersion: 'storage.k8s.io/v1',
      kind: 'StorageClass',
      provisioner: 'kubernetes.io/no-provisioner',
    }
    await lab.create({ ...storageClass, metadata: { name: 'late' }, volumeBindingMode: 'WaitForFirstConsumer' })
    const seen = new Set<string>()
    for (let round = 0; round < roundsOf(40); round++) {
      const name = `claim-${round}`
      const className = random.pick(['', 'manual', 'late'])
      const traits = (): object => ({
        storageClassName: random.chance(0.85) ? className : 'other',
        accessModes: random.pick([
          ['ReadWriteOnce'],
          ['ReadWriteOnce'],
          ['ReadWriteMany'],
          ['ReadWriteOnce', 'ReadWriteMany'],
        ]),
        ...lab.maybe(0.1, { volumeMode: 'Block' }),
      })
      const volumes = [0, 1, 2, 3, 4].map((index) => ({
        apiVersion: 'v1',
        kind: 'PersistentVolume',
        metadata: { name: `volume-${round}-${index}`, labels: { tier: random.pick(['a', 'b']), round: String(round) } },
        spec: {
          ...traits(),
          capacity: { storage: `${1 + random.below(5)}Gi` },
          hostPath: { path: '/tmp/volume' },
          ...lab.maybe(0.2, {
            claimRef: {
              namespace: 'default',
              name: index === 0 ? name : 'another',
              ...lab.maybe(0.5, { uid: 'gone' }),
            },
          }),
          ...lab.maybe(0.4, {
            nodeAffinity: {
              required: {
                nodeSelectorTerms: [
                  {
                    matchExpressions: [
                      { key: 'kubernetes.io/hostname', operator: 'In', values: [random.pick([...workers, 'none'])] },
                    ],
                  },
                ],
              },
            },
          }),
        },
      }))
      await lab.create(...volumes)
      await lab.wait(2_000)
      const spec = {
        ...traits(),
        resources: { requests: { storage: `${1 + random.below(3)}Gi` } },
        ...lab.maybe(0.25, { selector: { matchLabels: { tier: 'a' } } }),
        ...lab.maybe(0.2, { volumeName: random.pick(volumes).metadata.name }),
      }
      const claim = (): ApiObject & PersistentVolumeClaim => lab.get('PersistentVolumeClaim', name)
      const rows = await lab.holding('persistentvolume-binder-controller', async () => {
        await lab.create({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name }, spec })
        return rowsOf(claim())
      })
      for (const { result } of rows) seen.add(result)
      const context = JSON.stringify({ round, spec, rows })
      const bound = (): string | undefined => (claim().status?.phase === 'Bound' ? claim().spec?.volumeName : undefined)
      const expectOneOf = (names: readonly string[]): void =>
        expect(names.length > 0 ? names : [undefined], context).toContain(bound())
      expectOneOf(namesOf(rows, ({ outcome, reason }) => outcome === 'chosen' || reason.includes('may take either')))
      if (!bound()) {
        const volumes = [{ name: 'v', persistentVolumeClaim: { claimName: name } }]
        await lab.create({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: podSpec({ volumes }) })
        await lab.wait(3_000)
        const waiting = namesOf(rows, ({ outcome }) => outcome === 'held')
        // The scheduler also accepts a pre-bound volume with other access modes, which the binder then refuses.
        const isReserved =
          lab.get<PersistentVolume>('PersistentVolume', `volume-${round}-0`).spec?.claimRef?.name === name
        if (!isReserved) expectOneOf(waiting)
      }
      const volumeName = bound()
      expect(namesOf(rowsOf(claim()), ({ result }) => result === 'Bound')).toEqual(volumeName ? [volumeName] : [])
      if (volumeName)
        expect(namesOf(rowsOf(lab.get('PersistentVolume', volumeName)), ({ outcome }) => outcome === 'chosen')).toEqual(
          [name],
        )
      await lab.kubectl(`delete pods,pvc,pv --all --force --wait=false`)
      await lab.wait(3_000)
    }
    expect([...seen]).toEqual(
      expect.arrayContaining([
        'To be bound',
        'Fits too',
        'Too small',
        'Other class',
        'Released',
        'Waits for a pod',
        'Not named',
      ]),
    )
  },
)

test('the pods in the table are those that a controller keeps, adopts and releases', options, async () => {
  const { random } = lab
  const seen = new Set<string>()
  for (let round = 0; round < roundsOf(10); round++) {
    const namespace = `owners-${round}`
    await lab.kubectl(`create namespace ${namespace}`)
    await lab.wait(1_000)
    const kind = round % 2 === 0 ? 'ReplicaSet' : 'StatefulSet'
    const type = `${kind}.apps`
    // Without a scheduler the pods stay as they are.
    const spec = podSpec({ schedulerName: 'none' })
    const rows = await lab.holding(`${kind.toLowerCase()}-controller`, async () => {
      const template = { metadata: { labels: { app: 'a' } }, spec }
      await lab.create(
        { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'other', namespace } },
        {
          apiVersion: 'apps/v1',
          kind,
          metadata: { name: 'set', namespace },
          spec: { replicas: 10, selector: { matchLabels: { app: 'a' } }, template },
        },
      )
      const owners = [lab.get(type, 'set', namespace), lab.get('ConfigMap', 'other', namespace)].map(
        ({ apiVersion, kind, metadata: { name, uid } }) => [{ apiVersion, kind, name, uid, controller: true }],
      )
      const pods = Array.from({ length: 8 }, (_, index) => ({
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: {
          name: `${random.pick(['set', 'set', 'stray'])}-${index + 1}`,
          namespace,
          labels: { app: random.pick(['a', 'a', 'b']) },
          finalizers: ['example.com/keep'],
          ownerReferences: random.pick([[], ...owners]),
        },
        spec,
      }))
      await lab.create(...pods)
      await lab.kubectl(`delete pod ${random.pick(pods).metadata.name} -n ${namespace} --wait=false`)
      const finish = `--subresource=status -p '{"status":{"phase":"Succeeded"}}'`
      await lab.kubectl(`patch pod ${random.pick(pods).metadata.name} -n ${namespace} ${finish}`)
      return rowsOf(lab.get(type, 'set', namespace)).map((row) => ({ ...row, wasOwned: isOwned(row) }))
    })
    function isOwned({ reference }: Candidate): boolean {
      return controllerOf(lab.get<Pod>('Pod', reference.name, namespace))?.kind === kind
    }
    for (const row of rows) {
      seen.add(row.result)
      const changes = { 'To be adopted': true, 'To be released': false }[row.result]
      expect(isOwned(row), JSON.stringify(row)).toBe(changes ?? row.wasOwned)
    }
    const set = lab.get<{ status: { replicas: number } }>(type, 'set', namespace)
    expect(namesOf(rowsOf(set), ({ outcome }) => outcome === 'chosen')).toHaveLength(set.status.replicas)
  }
  expect([...seen]).toEqual(
    expect.arrayContaining(['Owned', 'To be adopted', 'To be released', 'Other owner', 'Not adopted', 'Not selected']),
  )
})

test('the feasible nodes in the table are the scheduler’s, before and after it places the pod', options, async () => {
  const { random } = lab
  const { cluster } = lab.lab
  const counts = new Set<number>()
  for (let round = 0; round < roundsOf(40); round++) {
    const [name, node] = [`placed-${round}`, random.pick(workers)]
    await lab.kubectl(
      random.pick([
        `label node ${node} disk=${random.pick(['a', 'b'])} --overwrite`,
        `taint node ${node} team=a:${random.pick(['NoSchedule', 'PreferNoSchedule'])} --overwrite`,
        `patch node ${node} -p '{"spec":{"taints":[],"unschedulable":false}}'`,
        `cordon ${node}`,
        'delete pods -l app=a --force',
      ]),
    )
    const term = {
      labelSelector: { matchLabels: { app: random.pick(['a', 'b']) } },
      topologyKey: 'kubernetes.io/hostname',
    }
    const required = { requiredDuringSchedulingIgnoredDuringExecution: [term] }
    const spec = podSpec(
      {
        ...lab.maybe(0.25, { nodeSelector: { disk: 'a' } }),
        ...lab.maybe(0.4, { tolerations: [{ operator: 'Exists' }] }),
        ...lab.maybe(0.3, { affinity: { [random.pick(['podAffinity', 'podAntiAffinity'])]: required } }),
        ...lab.maybe(0.2, { topologySpreadConstraints: [{ ...term, maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' }] }),
      },
      {
        resources: { requests: { cpu: `${random.below(2000)}m` } },
        ...lab.maybe(0.2, { ports: [{ containerPort: 80, hostPort: 80 }] }),
      },
    )
    const pod = (): ApiObject & Pod => lab.get('Pod', name)
    const evidence = () => ({ decision: undefined, trial: cluster.debugger.tryPods({ pods: [`default/${name}`] })[0] })
    const feasibleIn = (rows: readonly Candidate[]): string[] =>
      namesOf(rows, ({ result }) => result !== 'Filtered out')
    const forecast = await lab.holding('scheduler', async () => {
      await lab.create({
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name, labels: { app: random.pick(['a', 'b']) } },
        spec,
      })
      await lab.wait(1_000)
      return whyPending(pod(), evidence())
    })
    const scheduler = cluster.machines.get('controlplane')?.process('kube-scheduler')
    const decision = scheduler?.view('decisions')?.findLast(({ uid }) => uid === pod().metadata.uid)
    const feasible = decision?.scored.map((each) => each.node).sort()
    expect(forecast.candidates).toHaveLength(4)
    expect(feasibleIn(forecast.candidates), JSON.stringify(spec)).toEqual(feasible)
    counts.add(feasible?.length ?? 0)
    if (!decision?.node) {
      expect(forecast.verdict).toMatch(/^It fits on no node/)
      await lab.kubectl(`delete pod ${name}`)
      continue
    }
    const now = whyThisNode(pod(), evidence())
    expect(feasibleIn(now.candidates)).toEqual(feasible)
    expect(now.verdict).toMatch(/^It was bound to/)
    const then = whyThisNode(pod(), { decision, trial: undefined })
    expect(namesOf(then.candidates, ({ outcome }) => outcome === 'chosen')).toEqual([pod().spec?.nodeName])
  }
  expect([...counts]).toEqual(expect.arrayContaining([0, 1, 2]))
  await lab.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'pinned' },
    spec: podSpec({ nodeName: 'controlplane' }),
  })
  await lab.wait(1_000)
  const [trial] = cluster.debugger.tryPods({ pods: ['default/pinned'] })
  expect(whyThisNode(lab.get<Pod>('Pod', 'pinned'), { decision: undefined, trial }).verdict).toMatch(
    /bypassed the scheduler: kubectl-create .* would reject that node now: untolerated taint/,
  )
})
