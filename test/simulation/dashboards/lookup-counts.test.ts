import { beforeAll, expect, test } from 'vitest'
import { tallyView } from '../../../main/explain/observer/feeds/tally-view.ts'
import { dnsLookups } from '../../../preload/contract/topics/network-tallies.ts'
import { adminShell } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

let lab: SimulatedLab
const { ok, fails } = adminShell(() => lab)

/** Nothing listens on the pod's own port 53, so each query to the first server fails. */
const withServers = (...servers: string[]): string =>
  `kubectl exec box -- sh -c 'printf "nameserver %s\\n" ${servers.join(' ')} >/etc/resolv.conf'`

async function resultsOf(name: string): Promise<[result: string | undefined, count: number][]> {
  await lab.cluster.kernel.runFor(7_000)
  const { rows } = tallyView(lab.cluster.kernel, { kind: dnsLookups.id })
  return rows.filter(({ labels }) => labels.name === name).map(({ labels, count }) => [labels.result, count])
}

beforeAll(async () => {
  lab = await bootedLab({ workers: 0 })
  await ok('kubectl run box --image=nginx; kubectl wait pod box --for=condition=Ready --timeout=5m')
}, 120_000)

test('a lookup whose retry is answered counts once, as answered', async () => {
  const name = 'kubernetes.default.svc.cluster.local'
  await ok(`${withServers('127.0.0.1', '10.96.0.10')}; kubectl exec box -- getent hosts ${name}`)
  expect(await resultsOf(name)).toEqual([['answered', 1]])
})

test('a lookup whose retry finds no such name counts by that reply', async () => {
  const name = 'absent.default.svc.cluster.local'
  await fails(`${withServers('127.0.0.1', '10.96.0.10')}; kubectl exec box -- getent hosts ${name}`)
  expect(await resultsOf(name)).toEqual([['NXDOMAIN', 1]])
})

test('a lookup whose every try fails counts once', async () => {
  const name = 'lost.default.svc.cluster.local'
  await fails(`${withServers('127.0.0.1')}; kubectl exec box -- getent hosts ${name}`)
  expect(await resultsOf(name)).toEqual([['no reply', 1]])
})

test('a lookup counts as failed if its program is killed between tries', async () => {
  const name = 'killed.default.svc.cluster.local'
  await ok(`kubectl create -f - <<'YAML'
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}, policyTypes: [Egress]}}
YAML
sleep 3`)
  await fails(`${withServers('10.96.0.10')}; kubectl exec box -- timeout 7 getent hosts ${name}`)
  expect(await resultsOf(name)).toEqual([['no reply', 1]])
})
