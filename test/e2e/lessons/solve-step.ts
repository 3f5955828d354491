import { stripVTControlCharacters } from 'node:util'
import type { Step } from '../../../main/lab/lessons/format/lesson.ts'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import type { LessonState } from '../../../preload/contract/lessons.ts'
import { until } from '../../support/until.ts'

const limitMs = 240_000

/** Runs a script in a terminal that the window does not show, skips the time that it waits, and returns its status. */
export async function runScript(bridge: Bridge, script: string): Promise<number> {
  const { id } = await bridge.call('terminal.open', { target: { kind: 'node', machine: '' }, columns: 200, rows: 50 })
  let output = ''
  const stop = bridge.listen('terminal.output', { id }, (event) => {
    if (event.type === 'data') output += stripVTControlCharacters(event.data)
  })
  await until('a prompt', limitMs, () => output.includes('# '))
  const encoded = Buffer.from(script).toString('base64')
  const data = `echo ${encoded} | base64 -d >/tmp/answer.sh; bash /tmp/answer.sh </dev/null; echo ENDED$?\r`
  await bridge.call('terminal.write', { id, data })
  await until('the solution', limitMs, async () => {
    await bridge.call('lesson.skipTime', { seconds: 3 })
    return /ENDED\d/.test(output)
  })
  stop()
  await bridge.call('terminal.close', { id })
  return Number(/ENDED(\d+)/.exec(output)![1])
}

/** Runs the open step's solution, and waits until its check passes. */
export async function solveStep(bridge: Bridge, step: Step, state: () => LessonState | null): Promise<void> {
  await runScript(bridge, step.solution ?? '')
  await until(
    () => `"${step.title}" passes: ${JSON.stringify(state()?.page.result)}`,
    limitMs,
    async () => {
      await bridge.call('lesson.check', { live: false })
      if (state()?.page.result?.passed) return true
      await bridge.call('lesson.skipTime', { seconds: 10 })
      return false
    },
  )
}
