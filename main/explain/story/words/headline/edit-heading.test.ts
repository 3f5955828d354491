import { expect, test } from 'vitest'
import {
  decision,
  entry,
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
import { changedPartsText } from './changed-fields.ts'
import { editHeadingRules, editsOf } from './edit-heading.ts'

const [api, claim] = ['Deployment/shop/api', 'PersistentVolumeClaim/shop/data'] as const
const input = (edits, fields = {}) => editsOf(outcome({ edits, ...fields }))
const edit = (object, type) => write(object, { type })
const update = (before, after) => write(web, { type: 'updated' }, { change: { before, after } })
const running = (...workloads) => ({
  results: workloads.map((each) => entry(each)),
  podChanges: new Map(workloads.map((each) => [each, pods(1, 0)])),
})

testRules(editHeadingRules, {
  reverted: input([edit(settings, 'deleted')], { reversal: written(settings, { type: 'created' }) }),
  drained: input([edit(worker, 'cordoned')], {
    command: { invocation: { program: 'kubectl', subcommands: ['drain'] } },
  }),
  deleted: input([edit(settings, 'deleted')]),
  paused: input([update({ spec: {} }, { spec: { paused: true } })], running(web)),
  oneWorkload: input([edit(web, 'created')], running(web)),
  newWorkloads: input([edit(web, 'created'), edit(api, 'created')], running(web, api)),
  boundOrIssued: input([edit(claim, 'created')], { events: [written(claim, { type: 'reached', state: 'Bound' })] }),
  created: input([edit(settings, 'created'), edit(claim, 'created')]),
  severalObjects: input([edit(settings, 'created'), edit(claim, 'updated')]),
  cordonedOrTainted: input([edit(worker, 'tainted')]),
  resumed: input([update({ spec: { paused: true } }, { spec: {} })]),
  orphaned: input([edit(webPod, 'updated')], { events: [written(webPod, { type: 'released' })] }),
  notRolledOut: input([edit(web, 'updated')], { results: [entry(web)], openDecisions: [decision('waits', web)] }),
  changed: input([edit(settings, 'updated')]),
})

test.each([
  [{ metadata: { generation: 2, labels: { app: 'b' } } }, 'the labels'],
  [{ spec: { minReadySeconds: 5 } }, 'the field `spec.minReadySeconds`'],
  [{ metadata: { generation: 2, labels: { app: 'a' } } }, undefined],
])('an update to %j changes %s', (fields, parts) => {
  const before = { metadata: { generation: 1, labels: { app: 'a' } }, spec: { minReadySeconds: 0 } }
  expect(changedPartsText(update(before, { ...before, ...fields }))).toBe(parts)
})
