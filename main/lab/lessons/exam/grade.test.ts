import { expect, test } from 'vitest'
import { LessonRunner } from '../runner/runner.ts'
import { checkTask, gradeTask, listedPoints, pointsOf, withoutRestartLosses, type Grade } from './grade.ts'

const verify = `# check 'a comment' true\ncheck 'a' true\ncheck "b" \\\n  true\nguard 'g' true\n`

/** `a` passes, `-a` fails, and `!g` is a broken guard. */
function grade(lines: string): Grade {
  const checks = lines.split(' ').map((line) => ({
    text: line.replace(/^[-!]/, ''),
    passed: !/^[-!]/.test(line),
    ...(line.startsWith('!') && { guard: true }),
  }))
  return { checks }
}

function runnerPrinting(outputs: string[], exitCode = 0, sleeps: string[] = []): LessonRunner {
  return new LessonRunner(({ argv }) => {
    if (argv[0] === 'orrery-grade') return Promise.resolve({ exitCode: 0, output: '' })
    if (argv[0] !== 'sleep') return Promise.resolve({ exitCode, output: outputs.shift()! })
    sleeps.push(argv[1]!)
    return Promise.resolve({ exitCode: 0, output: '' })
  })
}

test.each([
  ['a b c', 3],
  ['a -b c', 2],
  ['a -b c !g', 1],
  ['-a -b -c !g', 0],
])('%s earns %i of 3 points', (lines, points) => {
  expect(pointsOf(grade(lines))).toEqual({ points, pointsMax: 3 })
})

test('points are listed without a cluster only if every check is literal', () => {
  expect(listedPoints(verify)).toEqual(grade('-a -b').checks)
  for (const line of ['check "$x" true', 'for x in 1 2; do check x true; done', 'if true; then\n  check x true\nfi']) {
    expect(listedPoints(verify + line)).toBeUndefined()
  }
})

test('a check gets a second attempt, after a minute in all', async () => {
  const sleeps: string[] = []
  const runner = runnerPrinting(['ok - a\nnot ok - b', 'ok - a\nok - b'], 0, sleeps)
  expect(await gradeTask(runner, verify)).toEqual(grade('a b'))
  expect(sleeps).toEqual(['20', '40'])
})

test('a script that is cut short does not earn full marks', async () => {
  const output = "ok - a\ntimeout: sending signal TERM to command 'bash'\n"
  const literal = await checkTask(runnerPrinting([output], 124), verify)
  expect(literal.checks).toEqual(grade('a -b').checks)
  expect(literal.error).toContain('Timed out')
  const computed = await checkTask(runnerPrinting([output], 124), 'check "$x" true')
  expect(pointsOf(computed)).toEqual({ points: 1, pointsMax: 2 })
})

test('what a restart took is given back, and what the candidate undid afterwards is not', () => {
  const stopped = grade('lost undone -never !broken')
  const restarted = grade('-lost undone -never !broken !restart')
  const final = grade('-lost -undone -never !broken !restart !later')
  expect(withoutRestartLosses(final, stopped, restarted)).toEqual(grade('lost -undone -never !broken !later'))
})
