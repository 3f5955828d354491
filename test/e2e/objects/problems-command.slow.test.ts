import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, request as forward } from 'node:https'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { parse, stringify } from 'yaml'
import type { ProblemList } from '../../../main/explain/problems/problem-list.ts'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import type { LabState } from '../../../preload/contract/lab.ts'
import { runInSequence } from '../../support/sequence.ts'
import { writeLesson } from '../lessons/undo-lesson.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { orrery, startLab, type LabProcess } from '../support/lab-process.ts'

const home = mkdtempSync(join(tmpdir(), 'orrery-problems-'))
const soon = { timeout: 60_000, interval: 500 }
const password = 'open-sesame-42'
let lab: LabProcess
let bridge: Bridge
let shown: LabState

const inHome = { ORRERY_HOME: home, ORRERY_LAB: '', ORRERY_CONSOLE: '', KUBECONFIG: '' }
const problems = (args: string[] = [], environment = {}) => orrery(['problems', ...args], { ...inHome, ...environment })
const listOf = async (...args: string[]) => JSON.parse((await problems(['--json', ...args])).stdout) as ProblemList
/** The clock is fast only during a script, because --bisect runs the lab's whole past again. */
async function onNode(script: string): Promise<string> {
  await bridge.call('time.setSpeed', { speed: 30 })
  const outcome = await orrery(['ssh', 'controlplane', `set -e; ${script}`], { ORRERY_HOME: home, ORRERY_LAB: 'shop' })
  await bridge.call('time.setSpeed', { speed: 1 })
  expect(outcome, outcome.stderr).toMatchObject({ code: 0 })
  return outcome.stdout
}

/** A copy of the lab's kubeconfig, away from the lab's folder. */
function kubeconfigWith(name: string, change: (config) => void): string {
  const config = parse(readFileSync(lab.facts.kubeconfig, 'utf8'))
  change(config)
  writeFileSync(join(home, name), stringify(config))
  return join(home, name)
}

runInSequence()

beforeAll(async () => {
  lab = await startLab(['--no-open', '--lab', 'shop', '--spec', 'single'], { home })
  bridge = await connectBridge(lab.facts.window!)
  bridge.listen('lab.state', null, (state) => (shown = state))
})
afterAll(async () => {
  await lab?.stop()
  rmSync(home, { recursive: true })
})

test('a healthy lab, and one with only a warning, exit with 0', async () => {
  expect(await problems()).toEqual({ code: 0, stdout: 'No problems found in all namespaces.\n', stderr: '' })
  await onNode(`kubectl create namespace other; kubectl -n other create rolebinding r --role=gone --user=ann; sleep 70`)
  expect(await problems(['shop'])).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/^warning: .*0 errors and 1 warning/s),
  })
})

test('an error exits with 1, and the values of Secrets are masked until asked for', async () => {
  await onNode(`kubectl create secret generic db --from-literal=password=${password} --dry-run=client -o yaml | kubectl apply -f -
    kubectl create deployment app --image=nginx --replicas=0; kubectl set env deploy/app --from=secret/db
    kubectl scale deploy/app --replicas=1; kubectl rollout status deploy/app; sleep 90
    kubectl delete secret db; kubectl delete pod -l app=app; sleep 60`)
  const [text, json, revealed] = [
    await problems(['-v']),
    await problems(['--json']),
    await problems(['--show-secrets', '-v']),
  ]
  expect(text).toMatchObject({ code: 1, stderr: '' })
  expect(text.stdout).toMatch(/^error: Secret not found\n {2}Cause .*`db`.*Fix +Undo the deletion.*--show-secrets/s)
  expect(json.code).toBe(1)
  expect(JSON.parse(json.stdout)).toMatchObject({
    errors: 1,
    warnings: 1,
    problems: [
      { culprit: { target: { kind: 'Secret', name: 'db' } }, fix: { type: 'undo', commands: [] } },
      { severity: 'warning' },
    ],
  })
  for (const value of [password, btoa(password)]) expect(text.stdout + json.stdout).not.toContain(value)
  expect(revealed.stdout).toContain(btoa(password))
})

test('--bisect finds the change and withholds its undo, and a real cluster has no experiments', async () => {
  const { code, stdout, stderr } = await problems(['--bisect', '--json', '-n', 'default'])
  expect(code, stderr).toBe(1)
  expect(stderr).toMatch(/^orrery: problem 1 of 1: .*0 experiments.*\n[^]*\b2 experiments/)
  expect(JSON.parse(stdout).problems[0].bisect).toMatchObject({
    state: 'found',
    change: { title: 'kubectl delete secret db', effects: [{ verb: 'deleted' }] },
    undo: { commands: [], withheld: expect.stringContaining('--show-secrets') },
  })
  expect(stdout).not.toContain(btoa(password))
  expect(await problems(['--bisect', '--kubeconfig', lab.facts.kubeconfig])).toMatchObject({ code: 2, stdout: '' })
}, 600_000)

test('a namespace narrows the list, and a paused lab answers', async () => {
  await bridge.call('time.pause', null)
  onTestFinished(async () => void (await bridge.call('time.resume', null)))
  expect(await listOf('-n', 'other')).toMatchObject({ namespace: 'other', errors: 0, warnings: 1 })
  expect(await problems(['-n', 'nope'])).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('no namespace "nope"'),
  })
})

test('a kubeconfig gives the same causes, with GET requests only', async () => {
  const { clusters, users } = parse(readFileSync(lab.facts.kubeconfig, 'utf8'))
  const decoded = (text: string) => Buffer.from(text, 'base64')
  const identity = {
    cert: decoded(users[0].user['client-certificate-data']),
    key: decoded(users[0].user['client-key-data']),
  }
  const ca = decoded(clusters[0].cluster['certificate-authority-data'])
  let failing = ''
  const methods = new Set<string>()
  const proxy = createServer(identity, (incoming, response) => {
    const { method, url, headers } = incoming
    methods.add(method!)
    if (failing && url!.includes(failing)) return void response.writeHead(504).end()
    const options = { ...identity, ca, method, headers: { accept: headers.accept ?? '*/*' } }
    forward(lab.facts.server + url, options, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode!, answer.headers)),
    ).end()
  })
  await new Promise<void>((resolve) => proxy.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => void proxy.close().closeAllConnections())
  const server = `https://127.0.0.1:${(proxy.address() as AddressInfo).port}`
  const proxied = kubeconfigWith(
    'proxied',
    (config) => (config.clusters[0].cluster = { server, 'insecure-skip-tls-verify': true }),
  )

  const causes = ({ problems }: ProblemList) => problems.map(({ cause }) => cause)
  const expected = causes(await listOf())
  for (const file of [lab.facts.kubeconfig, proxied])
    expect(causes(await listOf('--kubeconfig', file))).toEqual(expected)
  expect([...methods]).toEqual(['GET'])
  expect(await listOf('--kubeconfig', proxied, '-n', 'other')).toMatchObject({ errors: 0, warnings: 1, unchecked: [] })
  expect(await problems(['--kubeconfig', proxied, '-n', 'nope'])).toMatchObject({ code: 2 })
  failing = '/pods?limit=500'
  expect(await problems(['--kubeconfig', proxied, '-n', 'other'])).toMatchObject({
    code: 3,
    stdout: expect.stringContaining('Not checked: pods (status 504)'),
    stderr: expect.stringContaining('could not be read in full'),
  })
  proxy.close().closeAllConnections()
  expect(await problems(['--kubeconfig', proxied])).toMatchObject({
    code: 3,
    stdout: '',
    stderr: expect.stringContaining('cannot connect'),
  })
})

test('what a user may not list is unchecked, and neither healthy nor missing', async () => {
  const token = await onNode(`kubectl create namespace team; kubectl -n team create serviceaccount ann >&2
    kubectl create serviceaccount bob; kubectl -n team create rolebinding v --clusterrole=view --serviceaccount=team:ann
    kubectl -n team create token ann; echo; kubectl create token bob`)
  const [ann, bob] = token
    .trim()
    .split('\n')
    .slice(-2)
    .map((token, index) =>
      kubeconfigWith(`user-${index}`, (config) => {
        config.users[0].user = { token }
        config.contexts[0].context.namespace = 'team'
      }),
    )
  expect(await problems(['--kubeconfig', ann])).toMatchObject({
    code: 3,
    stdout: expect.stringContaining('Not checked: other namespaces (you may not list their pods; pass -n team '),
  })
  const { code, stdout } = await problems(['--kubeconfig', ann, '-n', 'team'])
  expect(code).toBe(0)
  expect(stdout).toMatch(
    /^No problems in what could be read of namespace team\.\nNot checked: .*nodes.*secrets.*\(forbidden\)\n$/,
  )
  expect(await problems(['--kubeconfig', bob])).toMatchObject({
    code: 3,
    stderr: expect.stringContaining('nothing could be listed'),
  })
})

test('control characters from the cluster do not reach the terminal', async () => {
  await onNode(
    String.raw`kubectl run odd --image=a --overrides='{"spec":{"containers":[{"name":"a","image":"a\u001b]0;x\u0007\u009bb\rc"}]}}'; sleep 30`,
  )
  for (const args of [['-v'], ['--json'], ['-v', '--kubeconfig', lab.facts.kubeconfig]]) {
    const { stdout } = await problems(args)
    expect(stdout).toContain('a\\u001b]0;x\\u0007\\u009bb')
    expect(stdout).not.toMatch(/[^\P{Cc}\n]/u)
  }
})

test.each([
  [['--nope'], 'Unknown option'],
  [['gone'], 'gone'],
  [['shop', 'more'], 'at most one'],
  [['shop', '--context', 'a'], 'not both'],
  [['--kubeconfig', ''], 'is empty'],
  [['--kubeconfig', join(home, 'missing')], 'missing'],
  [['-n', 'a/b'], 'a namespace is'],
])('%j is wrong usage', async (args, message) => {
  expect(await problems(args)).toEqual({ code: 2, stdout: '', stderr: expect.stringContaining(message) })
})

test('a stopped lab is not started', async () => {
  expect(await orrery(['lab', 'create', 'idle'], inHome)).toMatchObject({ code: 0 })
  expect(await problems(['idle'])).toMatchObject({
    code: 3,
    stderr: expect.stringContaining('orrery serve --lab idle'),
  })
})

test('a stopped API server is an error with its cause', async () => {
  await onNode('mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/; sleep 60')
  const {
    problems: [first],
    unchecked,
  } = await listOf()
  expect(first).toMatchObject({ reason: 'Control plane down', cause: expect.stringContaining('kube-apiserver.yaml') })
  expect(unchecked).toHaveLength(1)
})

test.each([
  ['a task', () => bridge.call('lesson.open', { folder: writeLesson(join(home, 'task')) })],
  ['an exam', () => bridge.call('exam.start', { curriculum: 'ckad', length: 'short', seed: 1 })],
])('%s hides its diagnosis, but not that of the own lab', async (_, open) => {
  const before = shown.kubeconfigPath
  await open()
  await expect.poll(() => shown.kubeconfigPath !== before && shown.server, soon).toBeTruthy()
  const hidden = { code: 3, stdout: '', stderr: expect.stringContaining('hidden') }
  expect(await problems([], { KUBECONFIG: shown.kubeconfigPath })).toEqual(hidden)
  expect(await problems(['--kubeconfig', shown.kubeconfigPath])).toEqual(hidden)
  expect(await problems(['--bisect'], { KUBECONFIG: shown.kubeconfigPath })).toEqual(hidden)
  expect(await orrery(['story'], { ...inHome, KUBECONFIG: shown.kubeconfigPath })).toEqual({ ...hidden, code: 1 })
  expect(await problems(['shop'])).toMatchObject({ code: 1 })
})
