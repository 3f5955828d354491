import { expect, test } from 'vitest'
import { guideId } from '../../../../preload/contract/lessons.ts'
import { commandsToType, foundations, pagesOf, startOf } from '../testing/foundations.ts'

/** A lesson's estimate is spread evenly over its pages. */
const pages = foundations.flatMap((lesson) =>
  pagesOf(lesson).map((page, index, all) => ({
    ...page,
    lesson,
    endsAt: startOf(lesson) + (lesson.minutes! * (index + 1)) / all.length,
  })),
)

test('a learner has typed a command within 12 minutes', () => {
  expect(pages.find(({ text }) => commandsToType(text).length > 0)?.endsAt).toBeLessThanOrEqual(12)
})

// `orrery lesson test` proves that the step's check fails before the rollback, and passes after it.
test('a learner has repaired something within 30 minutes', () => {
  const repair = pages.find(({ text, verify }) => verify && commandsToType(text).join().includes('rollout undo'))
  expect(repair?.endsAt).toBeLessThanOrEqual(30)
})

test('the lesson after the guide stays on the map, and is typed throughout', () => {
  const [guide, lesson] = foundations
  expect(guide!.id).toBe(guideId)
  for (const { view, inspect, text, hints } of lesson!.steps) {
    expect([view, inspect]).toEqual(['map', undefined])
    expect(commandsToType(text)).not.toEqual([])
    expect([text, ...hints].join()).not.toContain('{{exec')
  }
})

test.each([
  ['API server', 'api-server'],
  ['etcd', 'etcd'],
  ['scheduler', 'scheduler'],
  ['controller manager', 'controllers'],
  ['cloud controller manager', 'cloud'],
  ['kubelet', 'nodes'],
  ['kube-proxy', 'kube-proxy'],
  ['container runtime', 'runtime'],
  ['DNS', 'dns'],
])('%s: its picture is toured right after the exercise that asks about it', (name, route) => {
  const tour = pages.find(({ view }) => view?.split('/')[0] === route)!.lesson
  const exercise = foundations[foundations.indexOf(tour) - 1]!
  expect([exercise.kind === 'tour', tour.kind]).toEqual([false, 'tour'])
  expect(tour.prerequisites).toContain(exercise.id)
  expect(exercise.finish!.text.replace(/[\s*]+/g, ' ')).toMatch(new RegExp(`\\? The next lesson [^.]*${name}`))
})

test('no tour follows another', () => {
  const repeated = foundations.filter(({ kind }, index) => kind === 'tour' && foundations[index - 1]?.kind === 'tour')
  expect(repeated.map(({ id }) => id)).toEqual([])
})

test('every basic object is introduced on a page with something to run', () => {
  const objects =
    'Node Pod Deployment Service Namespace Volume Label Annotation StatefulSet DaemonSet Job CronJob Ingress ConfigMap Secret'
  const texts = pages.map(({ text }) => text).filter((text) => text.includes('{{exec'))
  expect(objects.split(' ').filter((name) => !new RegExp(`\\*\\*${name}s?\\*\\*`, 'i').test(texts.join()))).toEqual([])
})
