/** CPU time of the answers that grow with the cluster, against parsing the list of pods, which every window does. */
import type { NetworkPolicy, Node, Pod } from '../../main/api/generated/types.ts'
import { group, role, roleBinding, rule, user } from '../../main/api/kinds/rbac/policy-rule.ts'
import { changeVerbs, grantsFrom, readVerbs, requestFor, whoCan } from '../../renderer/objects/answers/access/access.ts'
import { PermissionGrid } from '../../renderer/objects/answers/access/permission-grid.ts'
import { fillOf } from '../../renderer/shared/api/node-fill.ts'
import { Peers } from '../../renderer/objects/answers/reachability/peers.ts'
import { sideOf } from '../../renderer/objects/answers/reachability/sides.ts'
import { median } from './median.ts'

const [podCount = 10_000, bindingCount = 1_000] = process.argv.slice(2).map(Number)
const many = <T>(length: number, make: (index: number) => T): T[] => Array.from({ length }, (_, index) => make(index))
const app = (index: number): Record<string, string> => ({ app: `app-${index % 1_000}` })

const list = JSON.stringify(
  many(podCount, (index) => ({
    metadata: { name: `pod-${index}`, namespace: 'shop', labels: app(index) },
    spec: { containers: [{ name: 'web', resources: { requests: { cpu: '10m', memory: '16Mi' } } }] },
    status: { phase: 'Running', podIP: `10.244.${index >> 8}.${index & 255}` },
  })),
)
const policies = many(100, (index): NetworkPolicy => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: `policy-${index}`, namespace: 'shop' },
  spec: {
    podSelector: { matchLabels: app(index) },
    ingress: [
      { from: [{ podSelector: { matchLabels: app(index + 1) } }, { ipBlock: { cidr: `10.244.${index}.0/24` } }] },
    ],
  },
}))
const roles = many(bindingCount, (index) => role('shop', `r${index}`, [rule('get,list', '', `pods,things${index}`)]))
const bindings = many(bindingCount, (index) =>
  roleBinding('shop', `b${index}`, `r${index}`, [user(`u${index}`), group('all')]),
)
const node: Node = { apiVersion: 'v1', kind: 'Node', metadata: { name: 'node' } }

/** Each run gets new pods, so that nothing is cached. */
function cpuMs(work: (pods: Pod[]) => unknown): number {
  return median(
    many(5, () => {
      const pods = JSON.parse(list) as Pod[]
      const before = process.cpuUsage()
      work(pods)
      const spent = process.cpuUsage(before)
      return (spent.user + spent.system) / 1_000
    }),
  )
}

const answers: Record<string, (pods: Pod[]) => unknown> = {
  'who can read it': () =>
    whoCan(
      grantsFrom(bindings, roles),
      [...readVerbs, ...changeVerbs].map((verb) => requestFor(verb, '', 'pods', 'shop', 'a')),
    ),
  'what a member of every binding can do': () => {
    const grid = new PermissionGrid(grantsFrom(bindings, roles), { name: '', groups: ['all'] }, 'shop')
    return grid.rows.slice(0, 40).map((row) => grid.verbs.map((verb) => grid.cell(row, verb, true)))
  },
  'who can reach it, under 100 policies': (pods) => {
    const peers = new Peers(policies, [])
    const classes = peers.classes(peers.of(pods[0]!), pods)
    return [sideOf('ingress', peers.of(pods[0]!), classes), sideOf('egress', peers.of(pods[0]!), classes)]
  },
  'how full the nodes are': (pods) => fillOf(node, pods),
}
const parsing = cpuMs(() => JSON.parse(list))
for (const [name, work] of Object.entries(answers)) {
  const ms = cpuMs(work)
  console.log(
    `${podCount} pods, ${bindingCount} bindings, ${name} (CPU ms): ${ms.toFixed(0)}; ratio to parsing ${(ms / parsing).toFixed(1)}`,
  )
}
