import { expect, test } from 'vitest'
import type { Lesson } from '../format/lesson.ts'
import { lessonWith } from '../testing/fixtures.ts'
import { examPool, withChoice } from './plan.ts'

const wordsOf = (text: string): Set<string> => new Set(text.match(/\w+(?:[-.]\w+)*/g))

/** Lists the words that the Standard text shows as code, and that only the Hard level's setup and solution have. */
function namesOfHardOnly(task: Lesson): string[] {
  const [standard, hard] = [withChoice(task, {}, 'standard'), withChoice(task, {}, 'hard')]
  const madeBy = ({ intro, steps, assets }: Lesson): Set<string> => {
    const setups = [intro, ...steps].flatMap((page) => [page?.background, page?.foreground])
    const files = assets.flatMap(({ path, content }) => [path, content.toString()])
    return wordsOf([...setups, ...files, ...steps.map(({ solution }) => solution)].join('\n'))
  }
  const [inStandard, inHard] = [madeBy(standard), madeBy(hard)]
  // The words of a path or a command are not names.
  const spans = standard.steps[0]!.text.match(/`[^`]+`/g)?.filter((span) => !/^`\/|\s/.test(span))
  const named = wordsOf(spans?.join(' ') ?? '')
  return [...named].filter((name) => inHard.has(name) && !inStandard.has(name))
}

test('a name that only the Hard level creates is found', () => {
  const background = 'kubectl run sync\n{{#hard}}\nkubectl run audit\n{{/hard}}'
  const steps = [{ text: '`sync` and `audit` fail.', background }]
  expect(namesOfHardOnly(lessonWith({ kind: 'exam', steps }))).toEqual(['audit'])
})

test('no Standard task names something that only the Hard level creates', () => {
  expect(examPool().flatMap((task) => namesOfHardOnly(task).map((name) => `${task.id}: ${name}`))).toEqual([])
})
