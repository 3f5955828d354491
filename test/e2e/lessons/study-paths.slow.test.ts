import { once } from 'node:events'
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { runInSequence } from '../../support/sequence.ts'
import { axeViolations } from '../support/accessibility.ts'
import { launchBrowser } from '../support/browser.ts'
import { root, startLab, type LabProcess } from '../support/lab-process.ts'

const home = mkdtempSync(join(tmpdir(), 'orrery-paths-'))
const backend = { imageid: 'kubernetes-kubeadm-2nodes' }
const course = {
  'structure.json': JSON.stringify({ title: 'Evening class', items: [{ path: 'notes' }, { path: 'outlook' }] }),
  'notes/index.json': JSON.stringify({
    title: 'Take notes',
    kind: 'task',
    topics: ['ckad/configmaps'],
    backend,
    details: {
      steps: [
        { text: 'text.md', verify: 'one.sh' },
        { text: 'text.md', background: 'setup.sh', verify: 'two.sh', hints: ['Use touch.'] },
      ],
    },
  }),
  'notes/text.md': 'Do it.',
  'notes/one.sh': 'kubectl get configmap note',
  'notes/setup.sh': 'echo once >> /root/setups',
  'notes/two.sh': 'test -f /root/done',
  'outlook/index.json': JSON.stringify({ title: 'Outlook', backend }),
}
const errors: string[] = []
let lab: LabProcess
let browser: Browser
let page: Page

const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true })
const panel = () => page.getByRole('complementary', { name: 'Lesson' })
const shows = (text: string) => panel().getByText(text).waitFor()
const terminalShows = (hasText: string | RegExp) => page.locator('.xterm-rows:visible').filter({ hasText }).waitFor()

/** Waits for a lesson's prompt; in the user's lab it shows ~/workspace. */
async function type(command: string) {
  await terminalShows('root@controlplane:~#')
  await page.locator('.xterm:visible').click()
  await page.keyboard.insertText(command)
  await page.keyboard.press('Enter')
}

async function review(name: string, selector: string) {
  const folder = process.env.ORRERY_SCREENSHOTS
  for (const colorScheme of folder ? (['light', 'dark'] as const) : []) {
    await page.emulateMedia({ colorScheme })
    await page.locator(`html[data-theme=${colorScheme}]`).waitFor()
    await page.screenshot({ path: join(folder!, `paths-${name}-${colorScheme}.png`) })
  }
  expect(await axeViolations(page, selector, {})).toEqual([])
}

async function start() {
  lab = await startLab(['--no-open', '--spec', 'single'], { home })
  page = await browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce', colorScheme: 'dark' })
  page.setDefaultTimeout(90_000)
  page.on('pageerror', (error) => errors.push(error.message))
  await page.goto(lab.facts.window!)
}

runInSequence()

beforeAll(async () => {
  for (const [name, text] of Object.entries(course)) {
    mkdirSync(dirname(join(home, 'course', name)), { recursive: true })
    writeFileSync(join(home, 'course', name), text)
  }
  cpSync(join(root, 'main/lab/lessons/testing/progress-v1.json'), join(home, 'lesson-progress.json'))
  browser = await launchBrowser()
  await start()
})
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
  rmSync(home, { recursive: true, force: true })
})

test('the paths show the progress of an earlier release', async () => {
  await button('Explore freely').click()
  await button('Learn').click()
  for (const tab of ['Practise', 'Exam', 'Understand']) {
    await button(tab).click()
    await page.locator('nav [aria-current=true]', { hasText: tab }).waitFor()
    await button('Start: How Kubernetes works').waitFor()
  }
  await review('understand', 'main')
  await button(/^Foundations .* 1\//).click()
  await page.locator('h1:focus', { hasText: 'Foundations' }).waitFor()
  await button(/Namespaces and configuration.*Best attempt: 1 of/).waitFor()
  await review('foundations', 'main')
  await button('Practise').click()
  await review('practise', 'main')
  await button(/^CKA lessons .* 0\//).click()
  await button(/^\d+\. Autoscale a Deployment/).waitFor()
  await review('cka', 'main')
  await button('Practise').click()
  await button(/^Security .* 0\//).click()
  await page.getByText('CKS competencies').click()
  await page.getByRole('listitem').filter({ hasText: 'AppArmor and seccomp' }).getByText('Not covered').waitFor()
  await button('Encrypt Secrets in etcd').waitFor()
  await review('security', 'main')
})

test("a course is a path, and its lesson's check fails again when the work is undone", async () => {
  await button('Practise').click()
  await button('Open a lesson folder').click()
  await page.getByRole('textbox', { name: 'Lesson folder' }).fill(join(home, 'course'))
  await button('Open').click()
  await button('Start: Take notes').click()
  await type('kubectl create configmap note')
  await shows('Step passed')
  await type('kubectl delete configmap note')
  await button('Skip this step').waitFor()
  await type('kubectl create configmap note')
  await button('Continue').click()
  await button('Show a hint').click()
  await shows('Use touch.')
})

test('after a crash, Continue returns to the step, the objects, the files and the stopped kubelet', async () => {
  await type('ssh node01 systemctl stop kubelet; echo draft > /root/answer; echo "saved $?"')
  await terminalShows('saved 0')
  const [attempt] = readdirSync(join(home, 'lesson-labs')).filter((name) => name !== 'locks')
  await expect
    .poll(() => readFileSync(join(home, 'lesson-labs', attempt!, 'attempt.json'), 'utf8'), { timeout: 60_000 })
    .toContain('"node01":["kubelet"]')
  lab.child.kill('SIGKILL')
  await once(lab.child, 'exit')
  await page.close()

  await start()
  await page.getByText('You stopped at Step 2 of 2').waitFor()
  await review('offer', '[aria-label="Unfinished lesson"]')
  await button('Continue').click()
  await shows('Step 2 of 2')
  await shows('Use touch.')
  await type('echo $(cat answer setups; kubectl get cm note -o name; ssh node01 systemctl is-active kubelet)')
  await terminalShows('draft once configmap/note inactive')
  await review('continued', '.lesson')
  await type('touch done')
  await button('Continue').click()
  await button('Next: Outlook').waitFor()
})

test('a finished lesson frees its disk, and its hint leads to a suggestion', async () => {
  await button('Leave the lesson').click()
  await expect.poll(() => readdirSync(join(home, 'lesson-labs')), { timeout: 60_000 }).toEqual(['locks'])
  await panel().waitFor({ state: 'detached' })
  await button('Learn').click()
  await button('Evening class 1/2').waitFor()
  await button('Start: Outlook').waitFor()
  await review('course', 'main')
  await button('Exam').click()
  await button(/^CKAD /).click()
  await page
    .getByRole('list', { name: 'Today' })
    .getByText(/^ConfigMaps: You used a hint in “Take notes”/)
    .waitFor()
  await button(/^Progress /).click()
  await page.getByText(/^You used a hint in “Take notes”/).waitFor()
  await review('progress', 'main')
})

test('a moved course is reported, keeps its progress when it is found, and can be removed', async () => {
  renameSync(join(home, 'course'), join(home, 'moved'))
  await button('Practise').click()
  await button(/^Evening class/).click()
  await page.getByRole('alert').getByText('has been moved or deleted').waitFor()
  await button('Locate the folder').click()
  await review('moved', 'main')
  await page.getByRole('textbox', { name: 'Lesson folder' }).fill(join(home, 'moved'))
  await button('Open').click()
  await page.getByText('1 of 2 completed').waitFor()
  await button('Remove from the list').click()
  await button(/^CKA lessons/).waitFor()
  await button(/^Evening class/).waitFor({ state: 'detached' })
})

test('a resumed repair lesson keeps its fault, which the window does not reveal', async () => {
  await button(/^CKA lessons/).click()
  await button(/Pending, without events/).click()
  await panel().getByRole('img', { name: 'Not yet' }).first().waitFor()
  await button('Leave the lesson').click()
  await panel().waitFor({ state: 'detached' })
  await button('Learn').click()
  await button('Continue: Pending, without events').waitFor()
  await button(/^Unfinished lessons .* 1$/).click()
  await review('unfinished', 'main')
  await button('Continue Pending, without events').click()
  await shows('Continued where you stopped')
  await terminalShows('root@controlplane:~#')
  await panel().getByRole('img', { name: 'Not yet' }).first().waitFor()
  await review('repair', '.lesson')
  expect(await page.getByRole('alert').allInnerTexts()).toEqual([])
  expect(errors).toEqual([])
})
