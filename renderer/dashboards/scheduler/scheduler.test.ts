import { afterEach, expect, it } from 'vitest'
import type { Decision, FilterVerdict } from '../../../preload/contract/topics/scheduler.ts'
import { eventually, show, withLab } from '../../testing/mount.ts'
import DecisionDetail from './DecisionDetail.vue'
import { nodeRows, scoreBar, scoreSegments } from './node-rows.ts'
import { decisionLines, lineKeyOf } from './scheduler-views.ts'

afterEach(() => (document.body.innerHTML = ''))

const verdict = (plugin: string, reason?: string): FilterVerdict => ({
  plugin,
  verdict: reason ? 'rejected' : 'passed',
  reasons: reason ? [reason] : [],
  resolvable: plugin === 'NodeResourcesFit',
})
const skipped: FilterVerdict = { plugin: 'NodePorts', verdict: 'skipped', reasons: [], resolvable: true }
const decision: Decision = {
  id: 1,
  time: 0,
  pod: 'default/p',
  attempt: 1,
  profile: 'default-scheduler',
  waitedMs: 1,
  outcome: 'unschedulable',
  node: '',
  message: '0/2 nodes are available',
  nodeCount: 2,
  evaluated: 2,
  feasible: 0,
  rejected: [],
  scored: [],
  more: { rejected: 0, scored: 0 },
  nominatedNode: '',
  explained: [
    {
      node: 'worker-1',
      verdicts: [verdict('TaintToleration'), skipped, verdict('NodeResourcesFit', 'Insufficient cpu')],
      failures: [{ plugin: 'NodeResourcesFit', reasons: [], change: '500m more cpu free' }],
    },
    {
      node: 'controlplane',
      verdicts: [verdict('TaintToleration', 'node(s) had untolerated taint(s)'), skipped, verdict('NodeResourcesFit')],
      failures: [{ plugin: 'TaintToleration', reasons: [], change: 'remove the taint' }],
    },
  ],
  preemption: [{ node: 'worker-1', victims: ['default/low'], violations: 1, reason: '' }],
  queue: 'unschedulable',
  wakes: [{ plugin: 'NodeResourcesFit', events: ['AssignedPodDelete', 'NodeAdd'] }],
}

it('explains a tie and lists the chosen node first', () => {
  withLab('broken')
  const scored = ['a', 'b'].map((node) => ({ node, total: 500, plugins: [] }))
  const tied: Decision = {
    ...decision,
    outcome: 'bound',
    node: 'b',
    feasible: 2,
    scored,
    ranking: { tiedCount: 1, tied: ['a'], leads: [] },
  }
  const detail = show(DecisionDetail, { props: { decision: tied } })
  expect(detail.text()).toContain('Bound to b: it tied with a for the highest score, and was picked at random')
  expect(detail.findAll('[aria-label=Scores] tbody th').map((cell) => cell.text())).toEqual(['b', 'a'])
  detail.unmount()
})

it('shows every filter on every node, what would have to change, and the events that requeue the pod', async () => {
  withLab('broken')
  const detail = show(DecisionDetail, { props: { decision } })
  const matrix = await eventually(() => detail.get('[aria-label=Filters]'))
  expect(matrix.findAll('thead th').map((cell) => cell.text())).toEqual([
    'Node',
    'Taint Toleration',
    'Node Resources Fit',
  ])
  expect(matrix.findAll('tbody tr').map((row) => row.findAll('td').map((cell) => cell.classes().at(-1)))).toEqual([
    ['passed', 'rejected'],
    ['rejected', 'passed'],
  ])
  expect(matrix.find('[aria-label="NodeResourcesFit: Insufficient cpu (preemption might help)"]').exists()).toBe(true)
  expect(detail.findAll('[aria-label=Changes] li').map((item) => item.text())).toEqual([
    'worker-1500m more cpu free',
    'controlplaneremove the taint',
  ])
  expect(detail.find('.wakes').text()).toBe(
    'It waits in the unschedulable queue for one of these events (NodeResourcesFit: AssignedPodDelete, NodeAdd).',
  )
  expect(detail.find('[aria-label=Preemption]').text()).toContain(
    'default/low would be preempted, against 1 disruption budget',
  )
  detail.unmount()
})

it('draws a near tie as bars of nearly one length', () => {
  const scored = [95, 92].map((fit) => ({
    node: `n${fit}`,
    total: 300 + fit,
    plugins: Object.entries({ TaintToleration: 300, NodeResourcesFit: fit }).map(([plugin, weighted]) => ({
      plugin,
      weight: 1,
      raw: 0,
      normalized: 0,
      weighted,
    })),
  }))
  const shares = scored.map((node) => scoreBar(node, scoreSegments(scored), 395).map(({ share }) => share))
  expect(shares).toEqual([[392 / 395, 3 / 395], [392 / 395]])
})

it('calls a node reserved only for the control plane’s taint', () => {
  const controlPlane = 'node-role.kubernetes.io/control-plane:NoSchedule'
  const titleFor = (taints: string[]) => {
    const rejected = [{ node: 'a', plugin: 'TaintToleration', reasons: [], resolvable: false }]
    const none = { milliCpu: 0, memory: 0 }
    const loads = [{ node: 'a', requested: none, allocatable: none, taints }]
    return nodeRows({ ...decision, rejected, loads }, 1)[0]!.rejection!.title
  }
  expect(titleFor([controlPlane])).toBe('Reserved for the control plane')
  expect(titleFor([controlPlane, 'node.kubernetes.io/unreachable:NoExecute'])).toMatch(/^Unreachable/)
  expect(titleFor(['team=ml:NoSchedule'])).toBe('Has the taint team=ml:NoSchedule')
})

it('counts the attempts of a pod that had the same result, and shows the newest', () => {
  const attempt = (id: number, fields: Partial<Decision> = {}): Decision => ({ ...decision, id, uid: 'p', ...fields })
  const log = [
    attempt(6, { outcome: 'bound', node: 'worker-1', message: '' }),
    attempt(5),
    attempt(4, { uid: 'an earlier pod of that name' }),
    attempt(3),
    attempt(2, { message: '0/1 nodes are available' }),
    attempt(1),
  ]
  const lines = decisionLines(log)
  expect(lines.map(({ id, times }) => `${id} ×${times}`)).toEqual(['6 ×1', '5 ×3', '4 ×1', '2 ×1'])
  expect(lineKeyOf(attempt(1))).toBe(lines[1]!.likeness)
})
