import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { lessonsOn, requiredLessonsOn } from '../../../../preload/contract/study.ts'
import { emptyProgress } from '../progress/progress-file.ts'
import { builtInPaths, nextLesson } from '../progress/study-paths.ts'
import { allPaths } from '../progress/study-plan.ts'
import { listLessons, markedFor } from '../progress/summaries.ts'
import { builtInFolder, builtInIds, builtInLesson, examTaskIds } from './catalogue.ts'
import { derivedNeeds, needsIn } from './needs.ts'

test.each([
  ['`kubectl apply -f https://k8s.io/examples/pod.yaml`{{exec}}', ['downloads']],
  ['kubectl apply --filename=https://k8s.io/examples/pod.yaml', ['downloads']],
  ['helm repo add jetstack \\\n  https://charts.jetstack.io', ['downloads']],
  ['git clone https://github.com/kubernetes/examples', ['downloads']],
  ['[Open it]({{TRAFFIC_HOST1_30080}})', ['hostPorts']],
  ['`curl {{TRAFFIC_HOST1_30080}}`', []],
  ['Read about curl in [its manual](https://curl.se/docs) or [here](https://kubernetes.io/docs).', []],
  ['# curl https://github.com/x', []],
  ['curl http://web.default.svc https://charts.orrery.internal', []],
  ['helm install web ./web --set url=https://shop.com', []],
  ['- host: shop.com\ncurl http://shop.com/', []],
  ['curl -LO https://dl.k8s.io/release/v1.36.2/bin/linux/amd64/kubectl', []],
])('%s needs %j', (text, needs) => expect(needsIn(text)).toEqual(needs))

test('a built-in lesson declares what its pages need', () => {
  for (const lesson of builtInIds().map(builtInLesson))
    expect.soft(derivedNeeds(lesson), lesson.id).toEqual(lesson.needs ?? [])
})

// Rounds and exams draw at random, and cannot mark or skip what they draw.
test('no exam task, card or question needs more than the site has', () => {
  for (const id of examTaskIds()) expect.soft(derivedNeeds(builtInLesson(id)), id).toEqual([])
  for (const folder of ['cards', 'quiz'].map((name) => join(builtInFolder(), '..', name)))
    for (const file of readdirSync(folder, { recursive: true, encoding: 'utf8' }))
      if (/\.(yaml|sh)$/.test(file)) expect.soft(needsIn(readFileSync(join(folder, file), 'utf8')), file).toEqual([])
})

test('the site lists a lesson that it cannot run, and never leads to it', () => {
  const all = listLessons(emptyProgress(), expect.unreachable)
  expect(all.map((each) => markedFor('server', each))).toEqual(all)
  const lessons = all.map((each) => markedFor('site', each))
  expect(lessons.flatMap(({ id, unavailable }) => (unavailable ? [[id, unavailable]] : []))).toEqual([
    ['tasks/rehearse', 'Rehearsals need the desktop app.'],
  ])
  const paths = builtInPaths(lessons)
  expect(paths.flatMap(lessonsOn).map(({ id }) => id)).toContain('tasks/rehearse')
  expect(paths.flatMap(requiredLessonsOn).map(({ id }) => id)).not.toContain('tasks/rehearse')
  expect(lessons.map(({ id }) => nextLesson(paths, id)?.lesson?.id)).not.toContain('tasks/rehearse')
})

test('a course’s lesson is marked by its pages, unless it declares its needs', ({ onTestFinished }) => {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-course-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const index = { details: { steps: [{ text: 'step.md' }] }, backend: { imageid: 'kubernetes-kubeadm-1node' } }
  for (const [title, needs] of Object.entries({ a: undefined, b: [], c: ['hostShell'] })) {
    mkdirSync(join(folder, title))
    writeFileSync(join(folder, title, 'index.json'), JSON.stringify({ ...index, title, needs }))
    writeFileSync(join(folder, title, 'step.md'), '[Open it]({{TRAFFIC_HOST1_80}})')
  }
  const course = allPaths([], { ...emptyProgress(), courses: [{ folder, title: 'Course' }] }, 'site').at(-1)!
  expect(lessonsOn(course).map(({ unavailable }) => unavailable)).toEqual([
    'Opening a port on your computer needs the desktop app.',
    undefined,
    'Your own shell needs the desktop app.',
  ])
})
