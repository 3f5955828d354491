/**
 * `ENTRY=../e2e/first-hour.ts node test/bench/in-process.mjs [FOLDER]` takes the first hour of Foundations in the built
 * desktop app, from a first launch, and saves numbered pictures of each page before and after its commands.
 * It fails if a step does not pass.
 */
import { mkdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { foundations, pagesOf, startOf } from '../../main/lab/lessons/testing/foundations.ts'
import { until } from '../support/until.ts'
import { placeholderFiller, typeCommand, typedCommands } from './lessons/typed-commands.ts'
import { launchApp } from './support/desktop-app.ts'

type LessonPage = ReturnType<typeof pagesOf>[number]

const folder = resolve(process.argv[2] ?? 'test-results/first-hour')
mkdirSync(folder, { recursive: true })
const app = await launchApp([], { screen: '1500x1060' })
const { page } = app
const panel = page.getByRole('complementary', { name: 'Lesson' })
const filled = placeholderFiller(page)
const terminal = (): Promise<string> => page.locator('.xterm-rows').innerText()
let count = 0

/** Takes a further picture for each part of the page's text that is scrolled away. */
async function shoot(): Promise<void> {
  await sleep(300)
  await page.screenshot({ path: join(folder, `${String(++count).padStart(3, '0')}.png`) })
  const more = panel.locator('.more').first()
  if (await more.isVisible()) await more.dispatchEvent('click').then(shoot)
}

async function enter(command: string, send = (): Promise<void> => typeCommand(page, command)): Promise<void> {
  const before = await terminal()
  await send()
  await until(`${command} ends`, 60_000, async () => {
    const text = await terminal()
    return text !== before && (command.startsWith('nano') ? text.includes('Exit') : text.trimEnd().endsWith('#'))
  })
  // A learner reads on while the cluster works.
  if (/^kubectl (run|set|apply|scale|expose|delete pods|exec deployment|rollout)/.test(command)) await sleep(3_000)
}

async function editAndSave(edit: (text: string) => string): Promise<void> {
  await page.locator('.cm-content').click()
  const lines = await page.locator('.cm-line').allTextContents()
  await page.keyboard.press('Control+a')
  await page.keyboard.insertText(edit(lines.join('\n').trimEnd()))
  await page.getByRole('button', { name: 'Save', exact: true }).click()
}

/** By a page's title, the work in an editor for which its solution has a shell command, and the command that follows. */
const edits: Readonly<Record<string, () => Promise<void>>> = {
  async 'Change it'() {
    await editAndSave((text) => text.replace('1.26', '1.27'))
    await runButtons()
  },
  async 'Add a list'() {
    await runButtons()
    await editAndSave((text) => `${text}\n      env:\n        - name: MODE\n          value: practice\n`)
    await enter('kubectl apply -f cache.yaml')
  },
  async 'Draft one, and edit it in nano'() {
    await runButtons()
    await shoot()
    await app.press(...Array<string>(5).fill('Down'), 'End', ...Array<string>(5).fill('BackSpace'))
    await app.type('blog')
    await app.press('ctrl+o', 'Return', 'ctrl+x')
    await until('nano ends', 60_000, async () => (await terminal()).trimEnd().endsWith('#'))
    await enter('kubectl apply -f blog.yaml')
  },
}

let lastCommand = ''

/** The next command would scroll a long answer away. */
async function run(command: string, send?: () => Promise<void>): Promise<void> {
  if (/^cat |kubectl (get pods$|get service|describe|logs|set image)/.test(lastCommand)) await shoot()
  lastCommand = command
  await enter(command, send)
}

async function runButtons(): Promise<void> {
  for (const button of await panel.locator('button[data-action=exec]').all())
    await run((await button.innerText()).trim(), () => button.click())
}

async function work(step: LessonPage): Promise<void> {
  lastCommand = ''
  if (step.prediction) {
    await panel.getByRole('button', { name: step.prediction.answer, exact: true }).click()
    await panel.locator('button[data-action=exec]').first().waitFor()
  }
  const edit = edits[step.title!]
  if (edit) return edit()
  await runButtons()
  for (const command of typedCommands(step)) await run(await filled(command))
  if (step.text.includes('**Skip 1 minute**')) await panel.getByRole('button', { name: 'Skip 1 minute' }).click()
}

try {
  await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]!.maximize())
  for (const lesson of foundations.filter((each) => startOf(each) < 60)) {
    const isGuide = lesson.presentation === 'guide'
    if (!isGuide) await panel.getByRole('button', { name: `Next: ${lesson.title}` }).click()
    for (const step of pagesOf(lesson).slice(0, -1)) {
      await panel.getByRole('heading', { name: step.title, exact: true }).waitFor()
      await panel.locator('[inert]').first().waitFor({ state: 'detached' })
      await until('the prompt', 60_000, async () => (await terminal()).includes('root@'))
      console.log(`${count + 1}: ${lesson.id}, ${step.title}`)
      await shoot()
      await work(step)
      // The guide plays a story chapter by chapter. This goes to its end.
      if (isGuide) await page.evaluate(() => document.querySelector<HTMLElement>('.caption.open .outcome')?.click())
      else if (step.verify) await panel.getByText('Step passed').waitFor()
      await shoot()
      await panel.locator('footer button').last().click()
    }
    await panel.getByRole('button', { name: /^Next: / }).waitFor()
    await shoot()
  }
} catch (error) {
  app.screenshot(join(folder, 'failed.png'))
  throw error
} finally {
  await app.stop()
}
console.log(`${count} pictures are in ${folder}`)
