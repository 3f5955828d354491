import { expect, test } from 'vitest'
import { barePod, entry, event, testRules, web, webPod } from './testing/outcomes.ts'
import { verdictOf, verdictRules } from './verdict.ts'

const input = (fields) => ({ events: [], entries: [], unsettled: [], remaining: [], findings: [], ...fields })
const refusal = event({ type: 'rejected', rejection: { obstacle: 'PodDisruptionBudget/shop/web' } }, webPod)
const [pending, failed] = [entry(webPod, 'pending'), entry(barePod, 'failed')]
const powerOff = event({ type: 'noted' }, 'Node//worker-1', { failed: true })
const error = { diagnosis: {} }

// Each case also meets the condition of the next rule.
testRules(verdictRules, {
  refused: input({ command: { failed: true }, events: [refusal], unsettled: [pending] }),
  blocked: input({ isRunning: true, events: [refusal], unsettled: [pending] }),
  nodeReturned: input({ events: [powerOff], continued: entry('Node//worker-1'), unsettled: [pending] }),
  waiting: input({ unsettled: [pending], remaining: [failed] }),
  lost: input({ remaining: [failed], findings: [error] }),
  broken: input({ findings: [error], continued: entry(web) }),
  continued: input({ continued: entry(web), isRunning: true }),
  running: input({ isRunning: true, entries: [entry('CronJob/shop/report')] }),
  scheduled: input({ entries: [entry('CronJob/shop/report')] }),
})

test.each([{ diagnosis: { warning: true } }, { ...error, hasEnded: true }])('a story with %j is done', (finding) => {
  expect(verdictOf(input({ findings: [finding] })).type).toBe('done')
})
