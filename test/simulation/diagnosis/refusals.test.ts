import { afterAll, beforeAll, expect, test } from 'vitest'
import { labSnapshot } from '../../../main/cluster/lab-snapshot.ts'
import { createDiagnoser } from '../../../main/explain/diagnosis/diagnose.ts'
import { TrialLab } from './mutants/trial-lab.ts'
import { healthy, podSpec, refused, setUp, unrelated } from './refusal-cases.ts'

const lab = new TrialLab(1, false)
const findings = new Map()
const isReady = new Map()

const pod = (name, spec) => ({ apiVersion: 'v1', kind: 'Pod', metadata: { name, labels: { app: name } }, spec })
const deployment = (name, spec) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name },
  spec: { selector: { matchLabels: { app: name } }, template: { metadata: { labels: { app: name } }, spec } },
})

beforeAll(async () => {
  const items = [
    ...Object.entries(refused).map(([name, [container, rest]], index) =>
      (index % 2 ? pod : deployment)(name, podSpec(container, rest)),
    ),
    ...unrelated.map((container, index) => pod(`unrelated-${index}`, podSpec(container))),
    pod('healthy', podSpec(healthy)),
  ]
  await lab.boot()
  const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items })
  await lab.each([`${setUp}\nkubectl create -f - <<'END'\n${list}\nEND`], (script) => lab.must(script))
  await lab.wait(100_000)
  const snapshot = labSnapshot(lab.cluster)
  const diagnose = createDiagnoser(snapshot)
  for (const each of snapshot.list('Pod', 'default')) findings.set(each.metadata.labels.app, diagnose(each))
  const repairs = [...findings.values()].filter((finding) => finding?.next.type === 'repair')
  await lab.each(repairs, ({ next }) => lab.must(next.command))
  await lab.wait(60_000)
  for (const { metadata, status } of labSnapshot(lab.cluster).list('Pod', 'default'))
    isReady.set(
      metadata.labels.app,
      status.containerStatuses?.every(({ ready, restartCount }) => ready && restartCount === 0),
    )
})
afterAll(() => lab.close())

test.each(Object.entries(refused))('%s leads to its field', (name, [, , type, key, isRepaired]) => {
  const { refusal, suspects, checked, next } = findings.get(name)
  expect(refusal?.refusal.reason.type).toBe(type)
  expect(suspects[0].field.replace(/\[\d+\]$|"\]$/, '').slice(-key.length)).toBe(key)
  expect(checked).toBeUndefined()
  expect([next.type === 'repair', isReady.get(name)]).toEqual([isRepaired, isRepaired])
})

test.each(['port-beside-udp', 'port-passed-on'])('%s names the container that listens', (name) => {
  expect(findings.get(name).refusal.refusal.reason.holder).toMatchObject({ container: 'tcp', program: 'httpd' })
})

test.each([
  ['utf8', true],
  ['utf16', true],
  ['unmarked', false],
])('the script %s has a byte order mark: %s', (name, hasBom) => {
  expect(findings.get(`script-${name}`).refusal.refusal.reason.hasBom).toBe(hasBom)
})

test.each(unrelated.map(({ command }, index) => [command[2], index]))(
  'a refusal is only evidence in %s',
  (_, index) => {
    const { code, refusal, suspects, evidence } = findings.get(`unrelated-${index}`)
    expect({ code, refusal, suspects }).toEqual({ code: 'exits', refusal: undefined, suspects: undefined })
    expect(evidence.some(({ text }) => /\/etc\/x|\/optional|\/config/.test(text))).toBe(true)
  },
)

test('a pod that goes on after its refusals has no finding', () => {
  expect([isReady.get('healthy'), findings.has('healthy'), findings.get('healthy')]).toEqual([true, true, undefined])
})
