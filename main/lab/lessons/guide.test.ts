import { expect, test } from 'vitest'
import { guideId } from '../../../preload/contract/lessons.ts'
import { builtInLesson } from './format/catalogue.ts'

const guide = builtInLesson(guideId)
const block = /```bash\n(.*?)```\{\{exec\}\}/gs
const wordsOf = (text) =>
  text
    .replace(block, '')
    .replace(/`[^`]*`\{\{exec\}\}/g, '')
    .match(/[\w/][^\s]*/g).length

test.each(guide.steps)('$title: has under 80 words, lights the map and has one thing to run', (step) => {
  const commands = [...step.text.matchAll(block)].map(([, code]) => code)
  expect(wordsOf(step.text)).toBeLessThan(80)
  expect(step).toMatchObject({ view: 'map', highlight: expect.any(String) })
  expect(commands).toHaveLength(1)
  // A command that only reads has nothing to check.
  expect(step.solution).toBe(commands[0].startsWith('kubectl get ') ? undefined : commands[0])
})

test('the pages light each component in turn, and then the paths', () => {
  const order = 'api-server etcd scheduler controllers cloud kubelet runtime kube-proxy paths'.split(' ')
  const lit = new Set(guide.steps.flatMap(({ highlight }) => highlight.split(' ')))
  expect([...lit].filter((part) => order.includes(part))).toEqual(order)
})

test('the last page has under 80 words', () => {
  expect(wordsOf(guide.finish.text)).toBeLessThan(80)
})
