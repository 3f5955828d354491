/** Holds the verdict on each configured call against what happens when a pod makes it. */
import { beforeAll, expect, test } from 'vitest'
import { configuredApplicationOf } from '../../../main/explain/application/build.ts'
import { labSnapshot } from '../../../main/cluster/lab-snapshot.ts'
import { policy, server, service, workload } from '../../support/application/manifests.ts'
import { adminShell, apply } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

const addresses = {
  open: 'open:80',
  admitted: 'admitted:8080',
  denied: 'denied:80',
  moved: 'moved:81',
  idle: 'idle:80',
  unready: 'unready:80',
  empty: 'empty:80',
  absent: 'absent:80',
}

let lab: SimulatedLab
let calls: ReturnType<typeof configuredApplicationOf>['calls']
const { ok } = adminShell(() => lab)

beforeAll(async () => {
  lab = await bootedLab({ workers: 1, freeze: false })
  const env = Object.fromEntries(Object.entries(addresses).map(([name, address]) => [`${name}_addr`, address]))
  const allowing = (app: string, client: string): object =>
    policy(app, {
      podSelector: { matchLabels: { app } },
      ingress: [{ from: [{ podSelector: { matchLabels: { app: client } } }], ports: [{ port: 80 }] }],
    })
  const manifests = [
    workload('client', { env }),
    ...['open', 'denied', 'moved'].flatMap((name) => server(name)),
    workload('admitted'),
    service('admitted', 8080, { ports: [{ port: 8080, targetPort: 80 }] }),
    ...server('idle', 80, { spec: { replicas: 0 } }),
    ...server('unready', 80, { container: { readinessProbe: { tcpSocket: { port: 81 } } } }),
    service('empty'),
    allowing('admitted', 'client'),
    allowing('denied', 'open'),
  ]
  await ok(`${apply(manifests.map((each) => JSON.stringify(each)).join('\n---\n'))}
    kubectl wait deployment client open admitted denied moved --for=condition=Available --timeout=120s; sleep 35`)
  calls = configuredApplicationOf(labSnapshot(lab.cluster)).calls
})

test('a call has a stop exactly if it fails', async () => {
  const stopped = calls.flatMap(({ to, stop }) => (stop ? to.split('/')[2]! : []))
  expect(calls).toHaveLength(Object.keys(addresses).length)
  expect(stopped.toSorted()).toEqual(['absent', 'denied', 'empty', 'idle', 'moved', 'unready'])
  for (const [name, address] of Object.entries(addresses)) {
    const output = await ok(`kubectl exec deploy/client -- curl -s -m 2 http://${address} 2>&1 || true`)
    expect(output.includes('nginx'), name).toBe(!stopped.includes(name))
  }
})

test('wording: the label of each stop', () => {
  const labels = Object.fromEntries(calls.map(({ to, stop }) => [to.split('/')[2]!, stop?.label]))
  expect(labels).toStrictEqual({
    open: undefined,
    admitted: undefined,
    denied: 'dropped by denied',
    moved: 'no port 81',
    idle: 'no endpoints',
    unready: 'no ready endpoints',
    empty: 'no endpoints',
    absent: 'name not found',
  })
})
