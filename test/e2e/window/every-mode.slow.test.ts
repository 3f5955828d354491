import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { ExamTerminal } from '../lessons/exam-client.ts'
import { runInSequence } from '../../support/sequence.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { openTimeline } from '../support/frame.ts'
import { startLab, type LabProcess } from '../support/lab-process.ts'
import { visitEveryView, type Screen } from './every-view.ts'

vi.setConfig({ testTimeout: 600_000, hookTimeout: 300_000 })

const pod = (name: string, spec: object): string =>
  `kubectl run ${name} --image=nginx --overrides='${JSON.stringify({ spec })}'`
const policy = {
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'closed' },
  spec: { podSelector: { matchLabels: { app: 'web' } } },
}
const faults = [
  'kubectl create deployment web --image=nginx',
  'kubectl expose deployment web --port=80',
  'kubectl create service clusterip lonely --tcp=80',
  'kubectl create service clusterip db --tcp=80 -n kube-public',
  'kubectl run client --image=busybox -- sleep 1d',
  'kubectl run typo --image=nginx:no-such-tag',
  pod('picky', { nodeSelector: { disk: 'ssd' } }),
  pod('locked', { volumes: [{ name: 'keys', secret: { secretName: 'keys' } }] }),
  `echo '${JSON.stringify(policy)}' | kubectl create -f -`,
  'kubectl wait --for=condition=Ready pod -l app=web --timeout=300s',
  'kubectl wait --for=condition=Ready pod/client --timeout=300s',
  // kube-proxy needs a moment to add the endpoint.
  'sleep 5',
  'kubectl exec client -- wget -T 2 web',
  'kubectl exec client -- wget -T 2 db',
  'mv /etc/kubernetes/controller-manager.conf /root',
  'crictl stop $(crictl ps -q --name kube-controller-manager)',
]
/** Where a view shows a fault only when it follows its object. */
const subjects = [
  'map/application',
  'map/application/policies',
  'map/application/of/default/locked/Pod',
  'scheduler?follow=Pod/default/picky',
  'nodes?follow=Pod/default/typo',
  'runtime?follow=Pod/default/typo',
  'kube-proxy?follow=Pod/default/client',
  'dns?follow=Pod/default/client',
]
const objects = [
  ['pods', 'locked'],
  ['pods', 'picky'],
  ['services', 'lonely'],
  ['deployments.apps', 'web'],
  ['nodes', ''],
] as const

/** What Orrery concludes about each fault, in words that kubectl does not print. */
const diagnoses: Readonly<Record<string, RegExp>> = {
  component: /controller-manager\.conf on controlplane is empty/,
  selector: /its selector app=lonely matches no pod/,
  placement: /requires the label disk=ssd, which no node has/,
  remedy: /To fit(, \d changes)?: /,
  image: /its tag is wrong/,
  reference: /refers to Secret keys, which does not exist/,
  link: /Secret keys, Not found/,
  pull: /could not pull image \S+ for pod typo\.(?!.*The reason is hidden)/,
  policy: /NetworkPolicy closed restricted/,
  lookup: /Use db\.kube-public/,
}
/** The names of controls that change the cluster. */
const changes =
  /^(Create|Delete|Apply|Scale|Restart|Undo|Roll back|Cordon|Uncordon|Drain|Shell|Forward|Hold|Faults…|Breakpoint…|Stop node|Run as a placeholder|(Power o|Kill|Heal|Send traffic|Pause when).*)$/

const home = mkdtempSync(join(tmpdir(), 'orrery-modes-'))
const errors: string[] = []
let lab: LabProcess
let bridge: Bridge
let browser: Browser
let page: Page

async function breakCluster(): Promise<void> {
  const terminal = await ExamTerminal.open(bridge)
  for (const command of faults) await terminal.run(command)
  await bridge.call('time.pause', null)
  await bridge.call('time.step', { durationMs: 120_000 })
}

const visit = (): Promise<Screen[]> => visitEveryView(page, subjects, objects)

const diagnosesIn = (screens: readonly Screen[]): string[] =>
  screens.flatMap(({ place, text }) =>
    Object.entries(diagnoses).flatMap(([name, words]) => (words.test(text) ? `${place}: ${name}` : [])),
  )
const changesIn = (screens: readonly Screen[]): string[] =>
  screens.flatMap(({ place, actions }) => actions.flatMap((name) => (changes.test(name) ? `${place}: ${name}` : [])))
const missingFrom = (screens: readonly Screen[]): string[] =>
  Object.keys(diagnoses).filter((name) => !screens.some(({ text }) => diagnoses[name]!.test(text)))

async function lookBack(): Promise<void> {
  // Health is not recorded during a long step, so the moment must come after it.
  await bridge.call('time.step', { durationMs: 2_000 })
  await (await openTimeline(page)).press('ArrowLeft')
  await page.getByText('ago, read-only').waitFor()
}

runInSequence()
beforeAll(async () => {
  ;[lab, browser] = await Promise.all([startLab(['--ephemeral', '--no-open'], { home }), launchBrowser()])
  bridge = await connectBridge(lab.facts.window!)
  page = await browser.newPage({ viewport: { width: 1600, height: 1000 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(30_000)
  page.on('pageerror', (error) => errors.push(error.message))
  await page.goto(lab.facts.window!)
  await breakCluster()
})
afterEach(() => expect(errors.splice(0)).toEqual([]))
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
  rmSync(home, { recursive: true, force: true })
})

test('a lab shows every diagnosis, and offers changes', async () => {
  const screens = await visit()
  expect(missingFrom(screens)).toEqual([])
  for (const action of ['Create', 'Delete', 'Scale', 'Drain', 'Hold'])
    expect(changesIn(screens).join('\n')).toContain(`: ${action}`)
})

test('the past offers no change', async () => {
  await lookBack()
  const screens = await visit()
  await page.getByRole('button', { name: 'Back to now' }).first().click()
  // That button restarts the whole lab, on a page that says that it shows the present.
  expect(changesIn(screens).filter((found) => found !== 'settings: Restart')).toEqual([])
})

test('a real cluster offers no change', async () => {
  // The lab's own API server stands in for it.
  await bridge.call('time.resume', null)
  const { kubeconfig } = lab.facts
  const { contexts } = await bridge.call('remote.contexts', { kubeconfig })
  await bridge.call('remote.connect', { kubeconfig, context: contexts[0]!.name })
  await page.getByText('Real cluster · read-only').waitFor()
  const screens = await visit().finally(() => bridge.call('remote.disconnect', {}))
  expect(changesIn(screens)).toEqual([])
})

test('a lesson shows no diagnosis, now or in the past', async () => {
  const folder = join(home, 'lesson')
  mkdirSync(folder)
  const details = { steps: [{ title: 'Find the faults', verify: 'verify.sh' }] }
  const index = { title: 'Broken', kind: 'repair', details, backend: { imageid: 'kubernetes-kubeadm-2nodes' } }
  writeFileSync(join(folder, 'index.json'), JSON.stringify(index))
  writeFileSync(join(folder, 'verify.sh'), 'false')
  await bridge.call('lesson.open', { folder })
  await page.locator('.xterm-rows:visible', { hasText: 'root@controlplane' }).waitFor()
  await breakCluster()
  expect.soft(diagnosesIn(await visit())).toEqual([])

  await page.evaluate(() => (location.hash = '#/controllers'))
  await lookBack()
  const failure = page.getByRole('region', { name: 'Failure' })
  await failure.getByText('Diagnosis is hidden').waitFor()
  expect(await failure.innerText()).not.toMatch(diagnoses.component!)
  await page.getByRole('button', { name: 'Back to now' }).first().click()

  // This cluster has the same faults.
  await page.evaluate(() => (location.hash = '#/problems'))
  await page.getByRole('button', { name: 'Show diagnosis' }).first().click()
  const problems = page.getByRole('list', { name: 'Root causes' })
  for (const name of ['component', 'selector', 'placement', 'image', 'reference'])
    await problems.getByText(diagnoses[name]!).first().waitFor()
})
