import { expect, test } from 'vitest'
import type { RehearsalInput } from '../../../../preload/contract/rehearsal.ts'
import { checkInput } from '../../../experiments/rehearsal/input/input.ts'
import { workloadsOf } from '../../../experiments/rehearsal/input/workloads.ts'
import { rehearseWith } from '../../../experiments/rehearsal/report/rehearsal.ts'
import type { RunResult, WorkloadResult } from '../../../experiments/rehearsal/report/run-result.ts'
import { bareApp } from '../../../experiments/rehearsal/testing/app.ts'
import { junitReport } from './junit.ts'
import { jsonReport, publishedReport, type PublishedReport } from './report.ts'
import { summaryLines } from './summary-text.ts'
import { textReport } from './text.ts'

type Results = Record<string, Partial<WorkloadResult>>

/** Runs nothing: each workload has its result from `results`. */
async function rehearse(
  results: Results,
  input: Partial<RehearsalInput> = {},
  more: Partial<RunResult> = {},
): Promise<PublishedReport> {
  const objects = Object.keys(results).flatMap((name) => bareApp(name))
  const checked = checkInput({ objects, seeds: [1], scenarios: ['drain'], fixes: false, ...input })
  const report = await rehearseWith(checked, async (run) => ({
    ...{ assumed: [], errors: [], notes: [], ...more },
    workloads: workloadsOf(run.objects, run.namespace).map(({ key, id }) => ({
      ...{ key, startedAtMs: 1, requests: 217, lost: 0, unavoidable: 0 },
      ...{ causes: [], problems: [], targets: [], measured: {} },
      ...results[id.name],
    })),
  }))
  return publishedReport(report, { omitted: [], notes: [], sources: new Map(), patchNames: new Map() }, '1.0.0')
}

const dead = { notTested: 'It never became ready: the image runs as root.' }
const lossy: Partial<WorkloadResult> = {
  lost: 3,
  firstLostAtMs: 5,
  causes: [{ cause: 'exited', count: 3, text: 'refused', trace: [] }],
}
const job = { kind: 'Job', namespace: 'default', name: 'migrate', reason: 'Its pod cannot be scheduled.' }

test.each<[string, string, () => Promise<PublishedReport>]>([
  ['no findings', 'clean', () => rehearse({ web: {} })],
  [
    'no findings; accepted loss for Deployment web, Deployment db (worst in drain: 179 of 217 requests)',
    'clean',
    () => rehearse({ web: { unavoidable: 2 }, db: { unavoidable: 179 } }),
  ],
  [
    'no findings; accepted loss for Deployment db (worst in drain: up to 12 s without a ready endpoint)',
    'clean',
    () => rehearse({ db: { requests: 0, downtimeMs: 12_000 } }),
  ],
  [
    'no findings, 1 waived; waived for Deployment web',
    'clean',
    () => rehearse({ web: lossy }, { waivers: [{ workload: 'web', reason: 'Clients retry.' }] }),
  ],
  ['no findings; not tested: Job migrate', 'clean', () => rehearse({ web: {} }, {}, { unfinishedJobs: [job] })],
  [
    'could not test (1 of 2 checks not tested, 1 of 2 ports and routes not tested); not tested: Deployment checkout',
    'not-tested',
    () => rehearse({ web: {}, checkout: dead }),
  ],
])('every format says: %s', async (result, outcome, run) => {
  const report = await run()
  const lines = textReport(report).trimEnd().split('\n')
  expect([lines[1], lines.at(-1)]).toEqual([`Result: ${result}.`, `Result: ${result}.`])
  expect(JSON.parse(jsonReport(report))).toMatchObject({ outcome, summary: { result } })
  expect(junitReport(report)).toContain(`<system-out>Result: ${result}.`)
})

test('a workload that cannot start comes before a minor finding, and an accepted loss after it', async () => {
  expect(summaryLines(await rehearse({ db: { unavoidable: 179 }, web: lossy, checkout: dead }))).toEqual([
    expect.stringMatching(/^Result: 1 finding \(1 minor\), .*; not tested: Deployment checkout\.$/),
    '  untested  Not tested in any scenario (Deployment checkout)',
    '            It never became ready: the image runs as root.',
    '  minor     Lost 3 of 217 requests (Deployment web, drain)',
    '            3 refused.',
    '  accepted  A loss that no manifest can prevent (Deployment db)',
    '            179 of 217 requests (drain).',
  ])
})

test('the summary names every such workload, however many there are', async () => {
  const names = Array.from({ length: 20 }, (_, index) => `app-${index}x`)
  const results = Object.fromEntries(names.map((name, index) => [name, index % 2 ? dead : { unavoidable: 1 }]))
  const summary = summaryLines(await rehearse(results)).join('\n')
  expect(names.filter((name) => !summary.includes(name))).toEqual([])
})

test('a JUnit case with an accepted loss passes, and states the loss', async () => {
  expect(junitReport(await rehearse({ db: { unavoidable: 179 } }))).toContain(`name="Drain">
      <system-out>Accepted loss, which no manifest can prevent: 179 of 217 requests.</system-out>
    </testcase>`)
})
