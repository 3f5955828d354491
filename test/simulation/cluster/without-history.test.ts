import { beforeAll, expect, test } from 'vitest'
import { threadServices } from '../../../main/cluster-thread/thread-services.node.ts'
import { listProblems } from '../../../main/cluster/lab-problems.ts'
import { digestObjects } from '../../../main/experiments/replay/content-digest.ts'
import { apply } from '../support/admin-shell.ts'
import { createLab } from '../support/simulated-lab.ts'
import { runOnMachine } from '../support/test-terminal.ts'

const denyAll = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: deny-all }
spec: { podSelector: { matchLabels: { app: web } }, policyTypes: [Ingress] }`

/** Reaches each component that records, the debugger's reports, and each source of the diagnosis. */
async function perform(keepsHistory: boolean) {
  const lab = createLab({ workers: 2, freeze: false, keepsHistory })
  const { cluster } = lab
  const { kernel } = cluster
  const emitted = new Set<string>()
  const digests: number[] = []
  const outputs: string[] = []
  const problems: ReturnType<typeof listProblems>[] = []
  digestObjects(kernel)
  kernel.trace.onEvent((_, { name }) => void emitted.add(name))
  const observe = async (waitMs: number): Promise<void> => {
    await kernel.runFor(waitMs)
    digests.push(kernel.digest.value)
    problems.push(listProblems(cluster, { expectedDenials: [] }))
  }
  const run = async (script: string): Promise<void> => {
    const { out, err, code } = await runOnMachine(lab, `set -e\n${script}`, 'controlplane')
    expect(code, err).toBe(0)
    outputs.push(out)
  }
  cluster.boot()
  await kernel.settle(cluster.ready)

  await run(`kubectl create deployment web --image=nginx --replicas=2
    kubectl expose deployment web --port=80
    kubectl run client --image=busybox -- sh -c 'while true; do wget -qO- -T1 web; sleep 3; done'
    kubectl run crash --image=busybox -- false
    kubectl rollout status deployment/web`)
  await run(`orrery-debug hold replicaset-controller
    kubectl scale deployment web --replicas=3
    orrery-debug step replicaset-controller -o json
    orrery-debug release --all`)
  await run(`${apply(denyAll)}kubectl set image deployment/web nginx=nginx:no-such-tag`)
  await observe(40_000)
  await run('kubectl -n kube-system scale deployment coredns --replicas=0')
  cluster.fault({ type: 'powerOff', machine: 'worker-2' })
  cluster.fault({ type: 'freeze', processId: 'kube-scheduler@controlplane' })
  await observe(60_000)
  return { cluster, emitted, digests, outputs, problems }
}

let kept: Awaited<ReturnType<typeof perform>>
let headless: typeof kept

beforeAll(async () => {
  kept = await perform(true)
  headless = await perform(false)
}, 120_000)

test('a run has the same digests, and its commands the same output', () => {
  expect(headless.digests).toEqual(kept.digests)
  expect(headless.cluster.kernel.executed).toBe(kept.cluster.kernel.executed)
  expect(headless.outputs).toEqual(kept.outputs)
  expect(headless.outputs[1]).toContain('"verb": "create"')
})

test('Problems has the same findings, culprits and times', () => {
  expect(headless.problems).toEqual(kept.problems)
  const [early, late] = headless.problems.map((list) => JSON.stringify(list))
  for (const word of ['no-such-tag', 'kubectl set', 'deny-all', 'crash']) expect(early).toContain(word)
  for (const word of ['worker-2', 'scheduler', 'coredns']) expect(late).toContain(word)
})

test('components emit nothing that only the history reads', () => {
  const forHistory = ['component-record', 'watch-delivery']
  expect([...kept.emitted]).toEqual(expect.arrayContaining(forHistory))
  expect([...forHistory, 'component-decision'].filter((name) => headless.emitted.has(name))).toEqual([])
})

test('a reader of the history is told that there is none', () => {
  const { calls, streams } = threadServices(headless.cluster)
  const at = headless.cluster.kernel.now()
  const ignore = (): void => {}
  for (const read of [
    () => streams['observe.commands'](null, ignore, ignore),
    () => streams['observe.traces']({ limit: 10, userOnly: false }, ignore, ignore),
    () => streams['observe.request']({ spanId: 1 }, ignore, ignore),
    () => calls['time.listAt']({ at, path: '/api/v1/pods', table: false }),
    () => calls['time.machineryAt']({ at }),
  ])
    expect(read).toThrow('a headless lab keeps no history')
})
