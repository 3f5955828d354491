/** The words of Check yourself, the command cards and an exam, in `test/transcripts/screens/views`. */
import { beforeAll, describe, vi } from 'vitest'
import { builtInQuestions } from '../../../main/lab/lessons/quiz/question.ts'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { runInSequence } from '../../support/sequence.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { startLab } from '../support/lab-process.ts'
import { click, go, lab, page, transcript, useBrowser, useWindow } from './views/window.ts'
import { seededEnv } from './fixed-seed.ts'

vi.setConfig({ testTimeout: 600_000, hookTimeout: 600_000 })
useBrowser()

const shown = (selector: string): Promise<void> => page.locator(selector).first().waitFor({ timeout: 180_000 })

describe('a learner', () => {
  let bridge: Bridge
  runInSequence()
  useWindow(() => startLab(['--no-open', '--spec', 'single'], { env: seededEnv }), 716)
  beforeAll(async () => void (bridge = await connectBridge(lab.facts.window!)))

  transcript('practice-quiz', async (reader) => {
    await bridge.call('quiz.start', { only: 'guide', seed: 1 })
    await go('lessons/quiz')
    await reader.read('A question', 'main')
    for (const [index, isRight] of [true, false, true, false, true].entries()) {
      await shown(`text=Question ${index + 1} of`)
      const { id, choices } = (await bridge.call('quiz.state', null)).round!.asked.at(-1)!
      const { answer } = builtInQuestions().find((each) => each.id === id)!
      await click(`.choices button:nth-child(${choices.findIndex((each) => (each === answer) === isRight) + 1})`)
      await reader.read(`Answer ${index + 1}, ${isRight ? 'right' : 'wrong'}`, 'main .question')
      await click('main footer button', /Next question|Finish/)
    }
    await reader.read('The summary', 'main')
    await click('main button', 'All subjects')
    await reader.read('The subjects', 'main')
  })

  transcript('practice-cards', async (reader) => {
    const card = '[aria-label=Card]'
    await bridge.call('cards.start', { kind: 'placement', only: 'ckad', seed: 1 })
    for (const number of [1, 2]) {
      await shown(`${card} :text("Any command")`)
      await reader.read(`Card ${number}`, card)
      await bridge.call('cards.giveUp', null)
      await shown(`${card} .verdict`)
      await reader.read(`Card ${number}, given up`, card)
      await bridge.call(number === 1 ? 'cards.next' : 'cards.close', null)
    }
    await go('lessons/cards')
    await reader.read('The cards afterwards', 'main')
  })

  transcript('practice-exam', async (reader) => {
    await bridge.call('exam.start', { curriculum: 'ckad', length: 'short', level: 'standard', seed: 1 })
    await shown('.desk .xterm')
    await bridge.call('exam.flag', { number: 2, flagged: true })
    await reader.read('The first task', '.desk')
    await bridge.call('exam.finish', null)
    await shown('main[aria-label=Review]')
    await reader.read('The review', 'main')
  })
})
