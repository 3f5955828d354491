import { expect, test } from 'vitest'
import { LessonRunner } from './runner.ts'

test.each([true, false])('a check (fast: %s) starts only when the one before has ended', async (fast) => {
  const events: string[] = []
  let endFirst!: () => void
  const runner = new LessonRunner(async ({ argv }) => {
    const name = argv.at(-1)!.split(' ').at(-1)!
    if (argv[0] === 'sleep') endFirst()
    else if (argv[0] !== 'orrery-grade') events.push(`start ${name}`)
    if (name === 'first') {
      await new Promise<void>((resolve) => (endFirst = resolve))
      events.push('end first')
    }
    return { exitCode: 0, output: '' }
  })
  const checks = [runner.verify('first', false), runner.verify('second', fast)]
  // A fast check runs the clock itself.
  if (!fast) endFirst()
  await Promise.all(checks)
  expect(events).toEqual(['start first', 'end first', 'start second'])
})
