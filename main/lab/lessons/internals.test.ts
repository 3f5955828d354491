import { describe, expect, test } from 'vitest'
import { builtInIds, builtInLesson } from './format/catalogue.ts'

const lessons = builtInIds()
  .filter((id) => id.startsWith('internals/'))
  .map(builtInLesson)
const captures = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map((match) => match[1]!)
const linesOf = (script = ''): string[] => script.trim().split('\n')

describe.each(lessons)('$id', ({ steps }) => {
  test("an experiment's tested answers are choices from its text, followed by its commands", () => {
    for (const { text, solution, wrong = [] } of steps.slice(0, -1)) {
      expect(captures(text, /^\*\*(\w+)\.\*\*/gm)).toEqual(['Predict', 'Step', 'See'])
      const choices = captures(text, /^- `(.*)`\{\{exec\}\}$/gm)
      const commands = captures(text, /```bash\n(.*)\n```\{\{exec/g)
      const [answer, ...rest] = linesOf(solution)
      expect(choices).toContain(answer)
      // The other lines stand for the window's buttons.
      expect(rest.filter((line) => !/orrery-debug|^\.\/bind\.sh|^sleep 60$/.test(line))).toEqual(commands)
      expect(choices.filter((choice) => choice !== answer)).toContain(linesOf(wrong.at(-1)?.script)[0])
    }
  })

  test('the last step is done alone, with its solution in the hints', () => {
    const { text, hints = [], solution, alternative, wrong = [] } = steps.at(-1)!
    expect(text).toContain('**Your turn.**')
    expect(alternative).toBeDefined()
    expect(wrong.length).toBeGreaterThan(1)
    for (const command of linesOf(solution)) expect(hints.at(-1)).toContain(`\`${command}\``)
  })

  test('each step points into a dashboard, and sets its holds up again when it is continued', () => {
    for (const [index, { highlight, background, resume, solution }] of steps.entries()) {
      expect(highlight).toBeDefined()
      expect(background).toContain(`\nexperiment ${index + 1}\n`)
      if (/orrery-debug|bind\.sh/.test(solution!)) expect(resume).toBe(background)
    }
  })
})
