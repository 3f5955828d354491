import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { defaultAssumptions } from '../../../../preload/contract/rehearsal.ts'
import { has } from '../../../../test/support/host.ts'
import { junitFailure, junitReport } from './junit.ts'
import { jsonReport } from './report.ts'
import { textReport } from './text.ts'

const markup = '<b a="1">&amp;]]>\u001b[2J\n::error::\u009b\u202e\ud800'
const shown = '<b a="1">&amp;]]>\\u001b[2J\\u000a::error::\\u009b\\u202e\\ud800'

function reportWith(name: string) {
  const workload = { kind: 'Deployment', namespace: 'shop', name }
  const figures = { runs: 3, affectedRuns: 2, requests: 1_200, lost: 57 }
  const patch = { target: { ...workload, apiVersion: 'apps/v1' }, action: 'patch', body: { spec: { replicas: 2 } } }
  const fix = {
    title: 'Run 2 replicas',
    patches: [patch],
    risks: ['its data.'],
    before: figures,
    after: { ...figures, affectedRuns: 0, lost: 0 },
  }
  const finding = (scenario: string) => ({
    ...{ ...figures, id: scenario, kind: 'lost-requests', severity: 'major', workload, scenario, seeds: [1, 3], fix },
    ...{ title: 'Lost 57 of 1,200 requests', cause: `${name} had exited.` },
    causes: [{ cause: 'refused', count: 57, text: `${name} had exited.`, trace: ['sent', 'refused'] }],
  })
  const cell = (scenario: string, status: string, more = {}) => ({
    ...{ workload, scenario, status, runs: 3, requests: 1_200, lost: 0, unavoidable: 0 },
    ...{ findings: status === 'findings' ? [scenario] : [], ...more },
  })
  const cells = [
    cell('rolling-restart', 'findings'),
    cell('delete-pod', 'findings'),
    cell('scale-down', 'skipped', { reason: 'It has one replica.' }),
    cell('drain', 'not-tested', { reason: `${name} never became ready.` }),
    cell('node-failure', 'clear', { unavoidable: 140 }),
  ]
  return {
    ...{ version: 1, release: '1.0.0', outcome: 'findings', seeds: [1, 2, 3], cells, errors: [] },
    scenarios: cells.map(({ scenario }) => scenario),
    cluster: { nodes: 3, zones: 3, cpu: 16, memoryGiB: 64 },
    assumptions: defaultAssumptions,
    failOn: 'minor',
    waivers: [{ workload: 'old', reason: name, matches: 0 }],
    targets: [{ ...workload, kind: 'Service', part: 'port 80', status: 'measured', by: 'requests' }],
    assumed: ['Secret db is assumed to exist.'],
    workloads: [{ ...workload, source: 'web.yaml:1', targets: ['http://web/'], assumptions: defaultAssumptions }],
    findings: [finding('rolling-restart'), finding('delete-pod')],
    notes: [{ feature: 'a feature', instead: 'it has no effect' }],
    omitted: [{ object: `ServiceMonitor ${name}`, source: 'web.yaml', reason: 'no CustomResourceDefinition' }],
  }
}

test('the text has the grid, each finding, one copy of a patch, and what the results rest on', () => {
  const text = textReport(reportWith('web'))
  expect(text).toContain(`
Workload        Rolling restart  Deleted pod  Scale-down  Drain       Node failure
Deployment/web  57 LOST          57 LOST      n/a         NOT TESTED  measured loss

Finding 1: Deployment shop/web (web.yaml:1), rolling restart [major, lost-requests]
  Lost 57 of 1,200 requests, in 2 of 3 runs (seeds 1, 3).
  Cause, for 57 requests: web had exited.
`)
  expect(text.split('\n')[1]).toBe('Result: 2 findings (2 major), 1 of 5 checks not tested.')
  expect(text.match(/# Strategic/g)).toHaveLength(1)
  expect(parse(/^ {4}# Strategic.*?\n\n/ms.exec(text)[0])).toEqual({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web' },
    spec: { replicas: 2 },
  })
  for (const line of [
    'Fix: Run 2 replicas. With the fix, no request was lost.\n  Not tested: its data.',
    'The same fix helps with:\n    Finding 2:',
    'Service shop/web, port 80: measured with requests.',
    'workload old (matches nothing): web',
    'Deployment shop/web, drain: web never became ready.',
    'Deployment shop/web, node failure: 140 of 1,200 requests',
    'ServiceMonitor web (web.yaml): no CustomResourceDefinition',
    'Each application listens after 5 s',
    'Secret db is assumed to exist.',
    'a feature: it has no effect',
  ])
    expect(text).toContain(line)
})

test('control characters in names stay text', () => {
  const report = reportWith(markup)
  for (const output of [textReport(report), jsonReport(report), junitReport(report)])
    expect(output.replaceAll('\n', '')).toMatch(/^[ -~]+$/)
  expect(textReport(report)).toContain(`Cause, for 57 requests: ${shown} had exited.`)
  expect(JSON.parse(jsonReport(report))).toEqual(report)
})

const xmllint = (xml: string, path: string) =>
  spawnSync('xmllint', ['--xpath', path, '-'], { input: xml, encoding: 'utf8' })

test.runIf(has('xmllint'))('libxml2 reads the JUnit report, with markup as text', () => {
  const xml = junitReport(reportWith(markup))
  const value = (path: string, from = xml): string => xmllint(from, `string(${path})`).stdout.trim()
  expect(value('//testsuite/@name')).toBe(`Deployment shop/${shown}`)
  expect(value('//failure')).toContain(`Cause, for 57 requests: ${shown} had exited.`)
  for (const [attribute, element, count] of [
    ['tests', 'testcase', '5'],
    ['failures', 'failure', '2'],
    ['errors', 'error', '1'],
    ['skipped', 'skipped', '1'],
  ])
    expect([value(`//testsuite/@${attribute}`), value(`count(//${element})`)]).toEqual([count, count])
  expect(value('//error/@message', junitFailure([markup]))).toBe(shown)
})
