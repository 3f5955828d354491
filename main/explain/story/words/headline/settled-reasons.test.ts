import {
  barePod,
  decision,
  event,
  outcome,
  pods,
  settings,
  testRules,
  web,
  webPod,
  worker,
  write,
  written,
} from '../../outcome/testing/outcomes.ts'
import { settledOf, settledReasonRules } from './settled-reasons.ts'

const input = (fields, achievement = {}) => settledOf({ title: '', ...achievement }, outcome(fields))
const recovery = { isRecovery: true, unblocked: web }
const repair = { object: web, origin: webPod, cause: 'The Secret does not exist.' }
const service = { service: 'Service/shop/web', before: 1, after: 3, least: 1, emptyMs: 0, refused: [] }
const wait = decision('waits', web)
const cordon = written(worker, { type: 'cordoned' })
const handover = { wait: { type: 'absence' } }

testRules(settledReasonRules, {
  earlierCommands: input({
    others: {
      heldEdits: [{ title: 'kubectl set image', invocation: { program: 'kubectl', subcommands: ['set', 'image'] } }],
    },
    services: [service],
  }),
  reversal: input({ reversal: written(settings, { type: 'created' }) }),
  fault: input({ command: { report: 'kubeadm upgraded the control plane.' } }),
  bypassedBudget: input({
    events: [written('PodDisruptionBudget/shop/web', { type: 'status' }), written(webPod, { type: 'terminating' })],
  }),
  openDecision: input({ events: [wait], openDecisions: [wait] }),
  endedWait: input({ repair, events: [event({ type: 'resumed', handover }, webPod)] }, recovery),
  decision: input({ repair, events: [decision('reuses', web)] }, recovery),
  fixedProblem: input({ repair, events: [decision('gives-up', web)] }, recovery),
  longWait: input({ events: [wait, written(web, { type: 'updated' }, { time: 30_000 })], services: [service] }),
  downtime: input({ services: [{ ...service, emptyMs: 4_000 }] }),
  movedPods: input({ podChanges: new Map([[web, pods(1, 1)]]), services: [service] }),
  availability: input({ services: [service] }),
  consequenceOfEdit: input({ events: [cordon], edits: [cordon.write] }),
  emptyUpgrade: input({
    command: { exitCode: 0 },
    events: [written('Secret/shop/sh.helm.release.v1.site.v2', { type: 'created' })],
  }),
  unchangedObjects: input({
    edits: [write(barePod, { type: 'deleted' })],
    podChanges: new Map([[barePod, pods(0, 0, { stopped: new Map([[barePod, {}]]) })]]),
  }),
})
