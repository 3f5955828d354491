/** What the window lists for a chapter, in a story whose chapters overlap in time. */
import { beforeAll, expect, test } from 'vitest'
import type { EndpointSlice, Pod } from '../../../main/api/generated/types.ts'
import { pastList } from '../../../main/explain/observer/timeline/past-list.ts'
import { momentAfter, type StoryMoment } from '../../../preload/contract/story-moment.ts'
import type { Chapter } from '../../../preload/contract/story.ts'
import { versionId } from '../../../preload/contract/time.ts'
import { adminShell } from '../support/admin-shell.ts'
import { lastCommand, storyOf } from '../support/history.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

const podsPath = '/api/v1/pods?labelSelector=app%3Dweb'
let lab: SimulatedLab
let exposure: readonly Chapter[]
let deletion: readonly Chapter[]

async function chaptersOf(command: string): Promise<readonly Chapter[]> {
  await adminShell(() => lab).ok(command)
  await lab.cluster.kernel.runFor(10_000)
  return storyOf(lab, lastCommand(lab), undefined, true).chapters
}

beforeAll(async () => {
  lab = await bootedLab({ workers: 1 })
  await chaptersOf('kubectl create deployment web --image=nginx --replicas=4')
  exposure = await chaptersOf('kubectl expose deployment web --port=80')
  await lab.settle(lab.cluster.load.start({ target: { kind: 'Service', namespace: 'default', name: 'web' }, rate: 10 }))
  await lab.cluster.kernel.runFor(3_000)
  deletion = await chaptersOf('kubectl delete pods -l app=web')
}, 120_000)

const list = <T>(moment: StoryMoment, path: string, held?: string[]): T[] =>
  (pastList(lab.cluster.timeline.objects, { ...moment, path, table: false, held }) as { items: T[] }).items
const services = (moment: StoryMoment) => list(moment, '/api/v1/services?labelSelector=app%3Dweb')
const slices = (moment: StoryMoment) =>
  list<EndpointSlice>(moment, '/apis/discovery.k8s.io/v1/endpointslices?labelSelector=app%3Dweb')

function countsAt(moment: StoryMoment) {
  const pods = list<Pod>(moment, podsPath)
  const fresh = pods.filter(({ metadata }) => !metadata.deletionTimestamp)
  return {
    terminating: pods.length - fresh.length,
    created: fresh.length,
    bound: fresh.filter(({ spec }) => spec?.nodeName).length,
    ready: fresh.filter(({ status }) => status?.containerStatuses?.[0]?.ready).length,
    endpoints: slices(moment).flatMap(({ endpoints }) => endpoints?.filter((each) => each.conditions?.ready) ?? [])
      .length,
  }
}

function afterChapterWith(type: string, variant?: string): StoryMoment {
  const index = deletion.findLastIndex(({ steps }) =>
    steps.some((step) => step.type === type && (!variant || step.variant === variant)),
  )
  return momentAfter(deletion, index)
}

test('the first chapter has the Service that it creates, and none of its endpoints', () => {
  expect(services(momentAfter(exposure, 0))).toHaveLength(1)
  expect(slices(momentAfter(exposure, 0))).toEqual([])
  expect(countsAt(momentAfter(exposure, exposure.length - 1)).endpoints).toBe(4)
})

test('inside a chapter, an object appears at the step that stores it', () => {
  const after = (type: string) =>
    momentAfter(
      exposure,
      0,
      exposure[0]!.steps.find((step) => step.type === type),
    )
  expect(services(after('requested'))).toEqual([])
  expect(services(after('created'))).toHaveLength(1)
})

test.each([
  { type: 'terminating', counts: { terminating: 4, created: 0, endpoints: 4 } },
  { type: 'created', counts: { terminating: 4, created: 4, bound: 0 } },
  { type: 'bound', counts: { bound: 4, ready: 0 } },
  { type: 'endpoints', variant: 'removed', counts: { terminating: 4, endpoints: 0 } },
  { type: 'deleted', counts: { terminating: 0, ready: 0, endpoints: 0 } },
  { type: 'phase', variant: 'Ready', counts: { ready: 4, endpoints: 0 } },
  { type: 'endpoints', variant: 'added', counts: { terminating: 0, ready: 4, endpoints: 4 } },
])('the chapter with $type $variant has its whole result, and no later one', ({ type, variant, counts }) => {
  expect(countsAt(afterChapterWith(type, variant))).toMatchObject(counts)
})

test('the instant alone would show a later chapter’s work', () => {
  expect(countsAt({ ...afterChapterWith('created'), bounds: {} }).bound).toBeGreaterThan(0)
})

test('the next chapter sends only the objects that it changes', () => {
  const held = list<Pod>(momentAfter(deletion, 0), '/api/v1/pods').map(({ metadata }) =>
    versionId(`${metadata.namespace}/${metadata.name}`, metadata.resourceVersion!),
  )
  const items = list<Pod | string>(afterChapterWith('created'), '/api/v1/pods', held)
  expect(items.filter((item) => typeof item === 'string')).toEqual(held)
  expect(items).toHaveLength(held.length + 4)
})

test('requests fail at the chapter that removes the endpoints, and not before the command', () => {
  const wasFailing = (at: number) => lab.cluster.load.state(at).runs[0]!.wasFailing
  expect(wasFailing(afterChapterWith('endpoints', 'removed').at)).toBe(true)
  expect(wasFailing(deletion[0]!.time - 1_500)).toBe(false)
})
