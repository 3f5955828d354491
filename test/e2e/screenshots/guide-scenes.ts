/** The scenes of the tutorial. They use its commands and buttons, so a failing scene means an outdated page. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { button, playBranchStory, region, typeCommand } from '../branches/branch-story.ts'
import { playDebuggerStory } from '../branches/debugger-story.ts'
import { examPage } from '../lessons/exam-page.ts'
import { chooseFromMenu, openTimeline } from '../support/frame.ts'
import { root, type LabProcess } from '../support/lab-process.ts'
import { goToChapter, openSteps, openStory, storyLine } from '../window/walk-story.ts'
import { animation, isReview, picture, reviewPicture, settleMs } from './camera.ts'
import { openWindow, type Scene } from './scene.ts'

const dayMs = 86_400_000

/** Runs a command on a cleared screen. */
async function run(page: Page, command: string, answer: string): Promise<void> {
  await page.locator('.xterm', { hasText: 'root@' }).click()
  await page.keyboard.press('Control+l')
  await typeCommand(page, command, answer)
}

async function deployWeb(page: Page): Promise<void> {
  await run(page, 'kubectl apply -f traffic-demo.yaml', 'service/web created')
  await button(page, 'Deployment web 3/3').waitFor()
}

async function search(page: Page, text: string, first: RegExp): Promise<void> {
  await button(page, 'Command palette').click()
  await page.getByRole('combobox', { name: 'Search' }).fill(text)
  await page.getByRole('option', { name: first, selected: true }).waitFor()
}

async function firstLaunch(lab: LabProcess, page: Page): Promise<void> {
  await page.goto(lab.facts.window!)
  await button(page, 'How Kubernetes works').click()
  const panel = page.getByRole('complementary', { name: 'Lesson' })
  await page.getByText('requests a second').waitFor()
  await page.waitForTimeout(8_000)
  await picture(page, 'first-launch')
  for (let number = 2; number <= 11; number++) {
    await panel.getByRole('button', { name: 'Next', exact: true }).click()
    await panel.getByText(`${number} of 11`).waitFor()
  }
  await page.waitForTimeout(6_000)
  await reviewPicture(page, 'connections')
}

async function firstApplication(lab: LabProcess, page: Page): Promise<void> {
  const { go, click, skip } = await openWindow(lab, page)
  await skip(30_000)
  await typeCommand(page, 'kubectl get nodes', 'worker-3')
  await picture(page, 'window')
  await deployWeb(page)
  const curl = `curl -s $(kubectl get service web -o jsonpath='{.spec.clusterIP}') | grep title`
  await storyLine(page).getByText('3 ready endpoints').waitFor()
  await picture(page, 'map')

  await openStory(page, 'kubectl apply')
  await goToChapter(page, /scheduler/)
  await picture(page, 'story')
  await click('Look closer')
  await page.waitForTimeout(settleMs)
  await picture(page, 'scheduler')
  await click('Close the story')
  await go('controllers')
  await run(page, 'kubectl delete pods -l app=web', 'deleted')
  await skip(10_000)
  await page.waitForTimeout(3 * settleMs)
  await picture(page, 'controllers')
  await go('map')

  await run(page, curl, 'Welcome to nginx')
  await skip(30_000)
  await click(/^worker-1: Ready/)
  await reviewPicture(page, 'node')
  await click(/^Pod default\/web/)
  await reviewPicture(page, 'pod')
  await click('Close the inspector')
  await go('objects')
  await reviewPicture(page, 'objects')
  await go('map')
  await search(page, 'scale web to 5', /^Scale/)
  await reviewPicture(page, 'search')
  await page.keyboard.press('Enter')
  await page.locator('.xterm:focus-within', { hasText: '--replicas=5' }).waitFor()
  await page.keyboard.press('Enter')
  await button(page, 'Deployment web 5/5').waitFor()
  await openStory(page, 'kubectl scale')
  await openSteps(page)
  await reviewPicture(page, 'command')
}

async function nodeFailure(lab: LabProcess, page: Page): Promise<void> {
  const { click, skip } = await openWindow(lab, page)
  await skip(30_000)
  await deployWeb(page)
  await skip(70_000)
  await click('Faults on worker-2')
  await click('Power off')
  await storyLine(page).getByTitle('is marked NotReady').waitFor()
  await click('Skip')
  await storyLine(page).getByTitle('is evicted').waitFor()
  await picture(page, 'faults')
  await click('Skip')
  await button(page, 'Deployment web 3/3').waitFor()
  await skip(10_000)
  await run(page, 'kubectl get pods', 'Terminating')
  await reviewPicture(page, 'replaced')
  await click('Heal all')
  await page.getByRole('img', { name: '4 of 4 nodes are Ready' }).waitFor()
  await skip(30_000)
  await run(page, 'kubectl get pods', 'Running')
  const slider = await openTimeline(page)
  const { width, height } = (await slider.boundingBox())!
  await slider.click({ position: { x: width * 0.6, y: height / 2 } })
  await page.getByText('ago, read-only').waitFor()
  await picture(page, 'timeline')
}

async function problems(lab: LabProcess, page: Page): Promise<void> {
  const { go, click, skip } = await openWindow(lab, page)
  await deployWeb(page)
  await skip(70_000)
  await run(page, 'kubectl get deployment wbe', 'NotFound')
  await page.getByRole('status', { name: 'Hint' }).getByText('web').first().waitFor()
  await reviewPicture(page, 'hint')

  await run(page, 'kubectl set selector service web app=wbe', 'selector updated')
  await click('Problems')
  await button(page, 'Try the fix').waitFor()
  await click('Try the fix')
  await page.getByRole('status').getByText('The problem ends').waitFor({ timeout: 300_000 })
  await picture(page, 'try-fix')
  await click('Apply the fix')
  await page.getByText('No problems found').waitFor()

  await go('map')
  await run(page, 'kubectl apply -f nginx-node-selector.yaml', 'created')
  await search(page, 'why is nginx pending', /No node fits the pod/)
  await page.keyboard.press('Enter')
  await region(page, 'Why is it Pending?').waitFor()
  await picture(page, 'answer')
  await click('Close the inspector')
  await run(page, 'kubectl delete -f nginx-node-selector.yaml', 'deleted')

  await go('scheduler')
  const manifest = '/etc/kubernetes/manifests/kube-scheduler.yaml'
  await run(page, `sed -i s/leader-elect/leader-elekt/ ${manifest}`, '#')
  await page.locator('main').getByText('leader-elekt').first().waitFor()
  await skip(30_000)
  await picture(page, 'broken-scheduler')
}

async function ownFiles(lab: LabProcess, page: Page): Promise<void> {
  const { go, click, skip } = await openWindow(lab, page)
  await deployWeb(page)
  await skip(30_000)
  await go('settings')
  await button(page, 'Enable Ingress').waitFor()
  await reviewPicture(page, 'settings')
  await go('map')
  const manifest = /```yaml\n(.*?)```/s.exec(readFileSync(join(root, 'docs/guide/your-own-tools.md'), 'utf8'))![1]!
  await page.locator('main').evaluate((main, text) => {
    main.focus()
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', text)
    main.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
  }, manifest)
  await page.getByRole('list', { name: 'Warnings' }).waitFor()
  await picture(page, 'paste')
  await button(page.getByRole('dialog'), 'Apply').click()
  await page.getByRole('dialog').waitFor({ state: 'detached' })
  await run(page, 'kubectl delete service,pod hello --now', 'pod "hello" deleted')

  await click('Lab standard')
  await page.getByLabel('Checkpoint name').fill('working')
  await click('Save checkpoint')
  await button(page, 'Restore…').waitFor()
  await picture(page, 'labs')
  await click('New lab')
  await page.getByLabel('Name', { exact: true }).fill('big')
  await page.getByRole('spinbutton', { name: 'Workers' }).fill('6')
  await reviewPicture(page, 'new-lab')
  await click('Create and open')
  await page.getByRole('img', { name: '7 of 7 nodes are Ready' }).waitFor()

  await chooseFromMenu(page, 'Terminal menu', 'Hide the terminal')
  await go('editor')
  await click('nginx-deployment.yaml')
  await page.getByLabel('YAML', { exact: true }).getByText('nginx:1.14').click()
  await page.keyboard.press('End')
  await page.keyboard.press('Enter')
  await page.keyboard.type('imagePullPolicy: ')
  await page.keyboard.press('Control+Space')
  await page.getByRole('option', { name: 'IfNotPresent' }).waitFor()
  await reviewPicture(page, 'editor')
}

async function stepping(lab: LabProcess, page: Page): Promise<void> {
  const { skip } = await openWindow(lab, page)
  await skip(60_000)
  await animation(page, 'debugger', (frame) => playDebuggerStory(page, frame))
}

const branch = (lab: LabProcess, page: Page): Promise<void> =>
  animation(page, 'branch', (frame) =>
    playBranchStory(lab, page, async (scene) => {
      await frame()
      if (scene === 'loss') await picture(page, 'traffic')
    }),
  )

async function lessons(lab: LabProcess, page: Page): Promise<void> {
  const { click } = await openWindow(lab, page)
  await click('Learn')
  await button(page, 'Start: How Kubernetes works').waitFor()
  await reviewPicture(page, 'learn')
  await click('Practise')
  await click(/^CKA lessons/)
  await click(/\d\. Roll out and roll back/)
  await page.getByRole('img', { name: 'Not yet' }).first().waitFor()
  await click('Show a hint')
  await page.getByText('Hint 1 of').waitFor()
  await typeCommand(page, `kubectl set image deployment/web '*=ngnix:1.27'`, 'image updated')
  await region(page, 'Checks').getByText('ngnix').first().waitFor()
  await storyLine(page).getByText('tries again to pull').waitFor()
  await picture(page, 'lesson')
}

async function cards(lab: LabProcess, page: Page): Promise<void> {
  const { click } = await openWindow(lab, page)
  await click('Learn')
  await click('Practise')
  await click(/^Command cards/)
  await click('Five minutes')
  await button(page, 'Show the answer').waitFor()
  await page.locator('.xterm-rows:visible', { hasText: 'root@controlplane:~#' }).waitFor()
  await reviewPicture(page, 'card')
}

async function exam(lab: LabProcess, page: Page): Promise<void> {
  const { click } = await openWindow(lab, page)
  const exam = examPage(page)
  await click('Learn')
  await click('Exam')
  await click(/^CKA /)
  await page.getByLabel('Exam date').fill(new Date(Date.now() + 30 * dayMs).toLocaleDateString('sv'))
  await page.getByText(/^Your exam is in/).click()
  await reviewPicture(page, 'plan')
  await exam.start('cka', 'short', 1)
  await click('Flag')
  await exam.open(2)
  await exam.ssh()
  await exam.type('kubectl get nodes; kubectl get namespaces')
  await exam.terminalShows(/kube-system|refused/)
  await picture(page, 'exam')
  await click('End exam')
  await click('End and grade')
  await button(page, /^2\. /).waitFor()
  await reviewPicture(page, 'exam-result')
  if (!isReview) return
  await click(/^2\. /)
  await reviewPicture(page, 'exam-review')
}

export const guideScenes: Readonly<Record<string, Scene>> = {
  'first-launch': { play: firstLaunch },
  'first-application': { play: firstApplication },
  debugger: { play: stepping, flags: ['--ephemeral', '--nodes', '1'] },
  'node-failure': { play: nodeFailure },
  branch: { play: branch },
  problems: { play: problems },
  'own-files': { play: ownFiles, flags: ['--lab', 'standard'] },
  lessons: { play: lessons },
  cards: { play: cards },
  exam: { play: exam },
}
