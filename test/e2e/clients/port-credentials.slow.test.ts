import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import type { IncomingMessage } from 'node:http'
import { get } from 'node:https'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { gunzipSync } from 'node:zlib'
import { afterAll, afterEach, expect, vi } from 'vitest'
import { ExamStore } from '../../../main/lab/lessons/exam/store.ts'
import { fixturePlan } from '../../../main/lab/lessons/exam/testing/fixtures.ts'
import { LabStore } from '../../../main/lab/store/lab-store.ts'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import type { LabState } from '../../../preload/contract/lab.ts'
import { runInSequence } from '../../support/sequence.ts'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { examPhase, ExamTerminal } from '../lessons/exam-client.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { orrery, root, startLab, type LabProcess } from '../support/lab-process.ts'
import { connectMcp, mcpServer, sampleCalls } from '../support/mcp-client.ts'
import {
  copiedPort,
  defaultPort,
  readScript,
  seededPort,
  setUpScript,
  trustedPort,
  tryCredentials,
} from './cluster-credentials.ts'

const test = testThatNeeds('linux-x64', 'openssl', 'tar')

vi.setConfig({ testTimeout: 300_000 })
const home = mkdtempSync(join(tmpdir(), 'orrery-port-'))
let lab: LabProcess | undefined
let name = ''

async function stop() {
  await lab?.stop()
  lab = undefined
}

runInSequence()

afterEach(stop)
afterAll(() => rmSync(home, { recursive: true, force: true }))

async function start(labName: string, ...flags: string[]) {
  await stop()
  name = labName
  return (lab = await startLab(['--lab', name, '--no-open', ...flags], { home }))
}

async function ok(...args: string[]) {
  const outcome = await orrery(args, { ORRERY_HOME: home, ORRERY_LAB: name })
  expect(outcome, args[0]).toMatchObject({ code: 0 })
  return outcome.stdout
}
const onNode = (script: string) => ok('ssh', 'controlplane', script)
const credentials = async () => tryCredentials(lab!.facts.kubeconfig, await onNode(readScript))

const typist = (terminal: ExamTerminal) => async (script: string) =>
  (await terminal.run(`echo ${btoa(script)} | base64 -d >/tmp/script; bash /tmp/script; echo`)).replace(/\S*# $/, '')

function stateOf(bridge: Bridge): Promise<LabState> {
  return new Promise((resolve) => {
    const end = bridge.listen('lab.state', null, (state) => state.server !== '' && (end(), resolve(state)))
  })
}

const labFile = (lab: string, file: string) => join(home, 'labs', lab, file)

test('a new lab accepts what it generated, and refuses what was typed in, also after a restart', async () => {
  await start('new', '--spec', 'bare', '--nodes', '0')
  await onNode(setUpScript)
  const [printed, kubeconfig] = [await onNode(readScript), readFileSync(lab!.facts.kubeconfig, 'utf8')]
  expect(await tryCredentials(lab!.facts.kubeconfig, printed)).toEqual(defaultPort)
  // What earlier releases stored without asking.
  writeFileSync(labFile('new', 'port-access.json'), '{"clusterCredentials":true,"warned":true}')
  writeFileSync(join(home, 'settings.json'), '{"labCredentialsOnly":false}')
  await start('new')
  await onNode(readScript)
  expect(readFileSync(lab!.facts.kubeconfig, 'utf8')).toBe(kubeconfig)
  expect(await tryCredentials(lab!.facts.kubeconfig, printed)).toEqual(defaultPort)
})

test('a branch replays admitted and refused requests, and an export closes its port too', async () => {
  await start('new')
  const printed = await onNode(readScript)
  const bridge = await connectBridge(lab!.facts.window!)
  expect(await tryCredentials(lab!.facts.kubeconfig, printed)).toEqual(defaultPort)
  await ok('lab', 'export', 'new', join(home, 'export'))
  const refused = { ...copiedPort, 'random bootstrap token': copiedPort['bootstrap token'] }
  expect(await tryCredentials(lab!.facts.kubeconfig, printed)).toEqual(refused)
  expect(await credentials()).toEqual(copiedPort)
  expect(await bridge.call('branch.create', { point: { type: 'now' } })).toBeNull()
  const { kubeconfigPath } = await stateOf(bridge)
  expect(kubeconfigPath).not.toBe(lab!.facts.kubeconfig)
  expect(await tryCredentials(kubeconfigPath, printed)).toEqual(refused)
  await bridge.call('branch.discard', null)
})

test('an import has a kubeconfig of its own, and refuses the rest until it is trusted', async () => {
  const keys = JSON.parse(readFileSync(labFile('new', 'port-keys.json'), 'utf8'))
  const exported = gunzipSync(readFileSync(join(home, 'export'))).toString()
  for (const { key } of [keys.ca, keys.server, keys.admin]) expect(exported).not.toContain(key.split('\n')[2])
  await ok('lab', 'import', 'imported', join(home, 'export'))
  await start('imported')
  expect(readFileSync(lab!.facts.kubeconfig, 'utf8')).not.toContain(btoa(keys.admin.key))
  expect(await credentials()).toEqual(copiedPort)
  await ok('lab', 'trust', 'imported')
  expect(await credentials()).toEqual(trustedPort)
})

test('a damaged file takes the trust back, with a warning for as long as it is damaged', async () => {
  await start('imported')
  const bridge = await connectBridge(lab!.facts.window!)
  const warnings = () => expect.poll(async () => (await stateOf(bridge)).warnings ?? [], { timeout: 30_000 })
  writeFileSync(labFile('imported', 'port-access.json'), '"trusted":true}')
  await warnings().toEqual([expect.stringContaining('port-access.json is damaged')])
  expect(await credentials()).toEqual(copiedPort)
  await ok('lab', 'trust', 'imported')
  await warnings().toEqual([])
})

test("a ready-made lab serves its issued certificates to a client that is not Go's, until an assistant's trial", async () => {
  await start('ready', '--spec', 'single')
  await (await connectBridge(lab!.facts.window!)).call('settings.set', { assistant: 'try' })
  await onNode(`openssl req -new -newkey rsa:2048 -nodes -subj /CN=jane -keyout key -out csr
    openssl x509 -req -in csr -CA /etc/kubernetes/pki/ca.crt -CAkey /etc/kubernetes/pki/ca.key -out crt`)
  const [ca, cert, key] = await Promise.all(
    ['/etc/kubernetes/pki/ca.crt', 'crt', 'key'].map((file) => onNode(`cat ${file}`)),
  )
  const ask = () =>
    new Promise<IncomingMessage>((resolve, reject) =>
      get(`${lab!.facts.server}/api`, { ca, cert, key, agent: false }, resolve).on('error', reject),
    ).then(async (answer) => `${answer.statusCode} ${await text(answer)}`)
  expect(await ask()).toMatch(/^200 /)
  const mcp = await connectMcp(mcpServer(home))
  await mcp.call('try_commands', sampleCalls.try_commands).finally(() => mcp.client.close())
  expect(await ask()).toMatch(/^401 .*someone else could know it.*orrery lab trust ready/s)
})

test('a reset makes an old kubeconfig stop working', async () => {
  await start('reset', '--spec', 'single')
  const old = join(home, 'old-kubeconfig')
  writeFileSync(old, readFileSync(lab!.facts.kubeconfig))
  const bridge = await connectBridge(lab!.facts.window!)
  const ask = async (kubeconfig: string) => {
    const flags = [`--server=${(await stateOf(bridge)).server}`, '--insecure-skip-tls-verify']
    return (await orrery(['kubectl', 'get', '--raw=/api', ...flags], { KUBECONFIG: kubeconfig })).code
  }
  expect(await ask(old)).toBe(0)
  await bridge.call('lab.reset', null)
  await expect.poll(() => ask(lab!.facts.kubeconfig), { timeout: 60_000 }).toBe(0)
  expect(await ask(old)).toBe(1)
})

test('a lab refuses what follows from its seed', async () => {
  await start('seeded', '--spec', 'bare', '--nodes', '0', '--seed', '7')
  await onNode(setUpScript)
  expect(await credentials()).toEqual(seededPort)
})

test('a lab accepts a CA that its own openssl made, until the lab is duplicated', async () => {
  await start('openssl', '--spec', 'bare', '--nodes', '0')
  const request = 'openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=my-ca -keyout own-ca/ca.key -out own-ca/ca.crt'
  await onNode(`mkdir own-ca; ${request}; ${setUpScript}`)
  expect(await credentials()).toEqual(defaultPort)
  const kubeconfig = readFileSync(lab!.facts.kubeconfig, 'utf8')
  await stop()
  await new LabStore(home).duplicate('openssl', 'copy')
  for (const each of ['openssl', 'copy']) {
    await start(each)
    expect(await credentials(), each).toEqual(copiedPort)
  }
  expect(readFileSync(lab!.facts.kubeconfig, 'utf8')).not.toContain(/client-key-data: \S+/.exec(kubeconfig)![0])
})

test('an ephemeral lab with --trust accepts them all', async () => {
  await start('temporary', '--ephemeral', '--trust', '--spec', 'bare', '--nodes', '0')
  const type = typist(await ExamTerminal.open(await connectBridge(lab!.facts.window!)))
  await type(setUpScript)
  expect(await tryCredentials(lab!.facts.kubeconfig, await type(readScript))).toEqual(trustedPort)
})

test("an older lab has no record of its keys, and accepts a CA that the host's OpenSSL made once it is trusted", async () => {
  const folder = join(home, 'older')
  for (const each of [folder, join(home, 'labs')]) mkdirSync(each, { recursive: true })
  execFileSync('tar', ['-xzf', join(root, 'test/e2e/fixtures/format-1-labs.tar.gz'), '-C', join(home, 'labs')])
  await start('fresh')
  // Go and cfssl write names as PrintableString, and Go compares names byte by byte.
  writeFileSync(join(folder, 'config'), '[req]\nstring_mask=default\ndistinguished_name=name\n[name]\n')
  const request = 'req -x509 -newkey rsa:2048 -nodes -config config -subj /CN=my-ca -keyout ca.key -out ca.crt'
  execFileSync('openssl', [...request.split(' '), '-addext', 'basicConstraints=CA:TRUE'], {
    cwd: folder,
    stdio: 'pipe',
  })
  const copies = ['ca.crt', 'ca.key'].map(
    (file) => `echo '${readFileSync(join(folder, file), 'utf8')}' >own-ca/${file}`,
  )
  await onNode(`mkdir own-ca; ${copies.join('; ')}; ${setUpScript}`)
  expect(await credentials()).toEqual(copiedPort)
  await ok('lab', 'trust', 'fresh')
  expect(await credentials()).toEqual(trustedPort)
})

test.each(['lesson', 'exam'])('%ss refuse what was typed in', async (kind) => {
  await start('own', '--nodes', '0')
  const bridge = await connectBridge(lab!.facts.window!)
  if (kind === 'exam') {
    await bridge.call('exam.resume', { id: new ExamStore(home).create(fixturePlan([{ weight: 100 }])) })
    await examPhase(bridge)
  } else {
    await bridge.call('lesson.open', { id: 'tour/01-cluster' })
    await new Promise((resolve) =>
      bridge.listen('lesson.state', null, (state) => state?.phase === 'ready' && resolve(state)),
    )
  }
  const terminal = await ExamTerminal.open(bridge)
  if (kind === 'exam') await terminal.run('ssh controlplane')
  const type = typist(terminal)
  await type(setUpScript)
  const { kubeconfigPath } = await stateOf(bridge)
  expect(await tryCredentials(kubeconfigPath, await type(readScript))).toMatchObject({
    'service account token': defaultPort['service account token'],
    'token file': defaultPort['token file'],
    'bootstrap token': defaultPort['bootstrap token'],
    OIDC: defaultPort.OIDC,
  })
})
