import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, expect, onTestFinished, vi } from 'vitest'
import { parse } from 'yaml'
import type { Deployment, Pod } from '../../../main/api/generated/types.ts'
import { loggedPaths } from '../../../renderer/shared/api/watch-log.ts'
import { startRealControlPlane, type RealControlPlane } from '../../support/real-control-plane.ts'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { launchBrowser } from '../support/browser.ts'
import { isolated, openWindow } from './connect-window.ts'
import { ask, inspect, lifeRows } from '../objects/inspector-page.ts'
import { orrery, root, startLab } from '../support/lab-process.ts'
import { chooseFromMenu } from '../support/frame.ts'

const test = testThatNeeds('etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager')

vi.setConfig({ testTimeout: 300_000 })
const home = mkdtempSync(join(tmpdir(), 'orrery-connect-'))
const env = {
  ...isolated(home),
  KUBECONFIG: ['config', 'missing', 'second'].map((name) => join(home, name)).join(delimiter),
}
const secret = new RegExp(`correct-horse|${btoa('correct-horse-battery')}`)
const pluginRuns = join(home, 'plugin-runs')
const soon = { timeout: 60_000, interval: 500 }
let real: RealControlPlane
let browser: Browser
const heartbeats: NodeJS.Timeout[] = []

async function kubectl(kubeconfig: string, line: string, ...rest: string[]) {
  const result = await orrery(['kubectl', ...line.split(' '), ...rest], { ...env, KUBECONFIG: kubeconfig })
  expect(result.code, result.stderr).toBe(0)
  return result.stdout
}

/** The product's requests; no other client authenticates as these users. */
const audited = (user: string) =>
  readFileSync(real.auditLog, 'utf8')
    .split('\n')
    .slice(0, -1)
    .filter((line) => line.includes(`"username":"${user}"`))
    .map((line) => JSON.parse(line) as { verb: string; requestURI: string; objectRef?: { subresource?: string } })

function expectOnlyReads(user: string) {
  expect(new Set(audited(user).map(({ verb }) => verb))).toEqual(new Set(['get', 'list', 'watch']))
  expect(audited(user).filter(({ objectRef }) => objectRef?.subresource)).toEqual([])
}

beforeAll(async () => {
  browser = await launchBrowser()
  real = await startRealControlPlane({
    scheduler: true,
    controllerManager: true,
    audit: true,
    users: { operator: ['system:masters'], developer: [] },
  })
  for (const name of ['shop', 'bulk']) await real.call('POST', '/api/v1/namespaces', { metadata: { name } })
  // Nodes without kubelets or addresses: the scheduler binds pods to them, and nothing runs.
  for (const name of ['node-a', 'node-b']) {
    const status = {
      capacity: { cpu: '4', memory: '8Gi', pods: '110' },
      conditions: [{ type: 'Ready', status: 'True' }],
    }
    await real.call('POST', '/api/v1/nodes', { metadata: { name, labels: { pool: 'general' } }, status })
    const leases = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases'
    const lease = () => ({ metadata: { name }, spec: { renewTime: new Date().toISOString().replace('Z', '000Z') } })
    await real.call('POST', leases, lease())
    // Fails while a test has stopped the API server.
    heartbeats.push(setInterval(() => void real.call('PATCH', `${leases}/${name}`, lease()).catch(() => {}), 5_000))
  }
  await vi.waitFor(() => real.call('GET', '/api/v1/namespaces/shop/serviceaccounts/default'), soon)
  await kubectl(real.kubeconfig, 'apply -n shop -f', join(root, 'test/e2e/fixtures/real-namespace.yaml'))
  for (let batch = 0; batch < 26; batch++)
    await Promise.all(
      Array.from({ length: 20 }, (_, index) =>
        real.call('POST', '/api/v1/namespaces/bulk/configmaps', { metadata: { name: `item-${batch}-${index}` } }),
      ),
    )

  const credential = JSON.stringify({ status: { token: real.users.operator!.token } })
  const script = `fs.appendFileSync(process.argv[1], 'x'); console.log(process.argv[2])`
  const exec = {
    apiVersion: 'client.authentication.k8s.io/v1',
    command: process.execPath,
    args: ['-e', script, pluginRuns, credential],
  }
  writeFileSync(join(home, 'ca.crt'), real.credentials.ca)
  writeFileSync(join(home, 'token'), real.users.developer!.token)
  writeFileSync(
    join(home, 'config'),
    JSON.stringify({
      'current-context': 'production',
      clusters: [{ name: 'real', cluster: { server: real.server, 'certificate-authority': 'ca.crt' } }],
      users: [{ name: 'operator', user: { exec } }],
      contexts: [{ name: 'production', context: { cluster: 'real', user: 'operator' } }],
    }),
  )
  writeFileSync(
    join(home, 'second'),
    JSON.stringify({
      users: [{ name: 'developer', user: { tokenFile: 'token' } }],
      contexts: [{ name: 'team', context: { cluster: 'real', user: 'developer', namespace: 'shop' } }],
    }),
  )
}, 300_000)
afterAll(async () => {
  heartbeats.forEach(clearInterval)
  await browser?.close()
  await real?.stop()
  rmSync(home, { recursive: true, force: true })
})

test('an administrator sees every view and copies a namespace, and the audit log has only reads', async () => {
  const { page, bridge, see, click, visit, check, received } = await openWindow(browser, ['connect'], env)
  await see('Connecting runs')
  await check('contexts')
  expect([existsSync(pluginRuns), audited('operator')]).toEqual([false, []])
  const terminal = await bridge.call('terminal.open', { target: { kind: 'shell' }, columns: 80, rows: 24 })
  await click('Connect to production')
  await see('Real cluster · read-only')
  expect(await page.getByRole('dialog').count()).toBe(0)
  for (const [view, text] of Object.entries({
    map: 'Lease held',
    'map/application/of/shop/uploads/PersistentVolumeClaim': 'Pending',
    problems: /StorageClass.*fast/,
    'api-server': 'Top requests',
    etcd: 'Database size',
    scheduler: 'Successfully assigned shop/',
    controllers: 'Scaled up replica set',
    nodes: 'No usage from metrics-server',
    'network/shop/web': 'web.shop.svc',
    storage: 'no storage class fast',
    settings: 'This connection',
    'objects/configmaps': /52\d objects/,
    'objects/secrets': 'kubernetes.io/tls',
  })) {
    await visit(view, text)
    await check(`admin-${view}`)
  }
  expect(await page.locator('.window').evaluate((frame) => getComputedStyle(frame).borderColor)).toBe(
    'rgb(92, 184, 255)',
  )
  expect(
    await page.getByRole('button', { name: /^(Pause|Terminal|Traces|Cloud|Lessons|Editor|Create)$/ }).count(),
  ).toBe(0)
  await page.getByRole('row', { name: /Opaque/ }).click()
  await page.getByRole('tab', { name: 'YAML' }).click()
  await see('(hidden)')
  await visit('map', 'node-a')
  await click(/^Pod shop\/report/)
  await page.getByRole('region', { name: 'Actions' }).getByRole('button', { name: 'Why is it Pending?' }).waitFor()
  await check('admin-inspector')
  await page.getByRole('tab', { name: 'Logs' }).click()
  await page.getByTitle(/^kubectl --context=production logs report .*-f/).waitFor()
  await page.getByRole('tab', { name: 'Overview' }).click()
  await (await ask(page, 'Who set this field?')).getByRole('rowheader', { name: 'kube-scheduler' }).first().waitFor()
  await page.getByRole('tab', { name: 'Events' }).click()
  await see('FailedScheduling')

  const pod = '/api/v1/namespaces/shop/pods/report'
  await expect(bridge.call('api.request', { method: 'DELETE', path: pod })).rejects.toThrow('read-only')
  for (const call of [
    () => bridge.call('api.request', { method: 'GET', path: `${pod}/exec?command=true` }),
    () => bridge.call('terminal.open', { target: { kind: 'shell' }, columns: 80, rows: 24 }),
    () => bridge.call('terminal.write', { id: terminal.id, data: 'true\r' }),
    () => bridge.call('forward.start', { namespace: 'shop', object: 'service/web', port: 80 }),
    () => bridge.call('lab.reset', null),
  ])
    await expect(call()).rejects.toThrow('not available on a real cluster')

  await expect(bridge.call('remote.copyNamespace', { namespace: 'typo', lab: 'typo' })).rejects.toThrow(
    'does not exist',
  )
  await expect(bridge.call('remote.copyNamespace', { namespace: 'shop', lab: 'standard' })).rejects.toThrow(
    'already exists',
  )
  await click('Copy to a lab…')
  await page.getByRole('dialog').getByLabel('Namespace').fill('shop')
  await check('copy-form')
  await click('Copy')
  await see('Lab shop-copy is ready')
  await check('copy-report')
  expect(await page.getByRole('dialog').innerText()).not.toContain('Rejected')
  await click('Disconnect and open the lab')
  await page.getByRole('button', { name: 'Lab shop-copy' }).waitFor()
  const copy = join(home, 'labs/shop-copy')
  await vi.waitFor(async () => {
    const { body } = await bridge.call('api.request', { method: 'GET', path: '/api/v1/namespaces/shop/pods' })
    expect(body.match(/(?<="phase":")\w+/g)).toEqual(['Succeeded', 'Running', 'Running', 'Running'])
  }, soon)
  expect(await kubectl(join(copy, 'kubeconfig'), 'exec -n shop deploy/web -- printenv PASSWORD')).toBe('placeholder\n')
  expect(await kubectl(join(copy, 'kubeconfig'), 'get secrets -n shop -o yaml')).not.toMatch(secret)
  expect(readdirSync(join(home, 'labs')).filter((name) => !name.startsWith('.'))).toEqual(['shop-copy', 'standard'])

  expect(received()).not.toMatch(secret)
  expect(received()).not.toContain(real.users.operator!.token)
  expect(readFileSync(pluginRuns, 'utf8')).toBe('x')
  expect(audited('operator').some(({ requestURI }) => /configmaps\?.*continue=\w/.test(requestURI))).toBe(true)
  expectOnlyReads('operator')
})

/** Does the kubelets' part until the Deployment has rolled out: it reports bound pods as Ready, and ends deleted ones. */
async function finishRollout(path: string, pods: string): Promise<void> {
  await vi.waitFor(async () => {
    // Events have whole seconds, so of two sizes in one second only the last can be drawn.
    await sleep(1_100)
    const { items } = await real.call<{ items: Pod[] }>('GET', pods)
    for (const { metadata, spec, status } of items) {
      const now = new Date().toISOString().replace(/\.\d+/, '')
      const container = { name: 'api', image: spec!.containers[0]!.image, imageID: '', ready: true, restartCount: 0 }
      if (metadata.deletionTimestamp) await real.call('DELETE', `${pods}/${metadata.name}?gracePeriodSeconds=0`)
      else if (spec?.nodeName && status?.phase === 'Pending')
        await real.call('PATCH', `${pods}/${metadata.name}/status`, {
          status: {
            phase: 'Running',
            conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: now }],
            containerStatuses: [{ ...container, state: { running: { startedAt: now } } }],
          },
        })
    }
    const { metadata, status } = await real.call<Deployment>('GET', path)
    expect(status).toMatchObject({
      observedGeneration: metadata.generation,
      updatedReplicas: 2,
      availableReplicas: 2,
    })
    expect(items).toHaveLength(2)
  }, soon)
}

test('a rollout gets its picture, with the one before it from Events and revisions, and the audit log has only reads', async () => {
  const [deployments, pods] = ['/apis/apps/v1/namespaces/rollout/deployments', '/api/v1/namespaces/rollout/pods']
  const template = (tag: number) => ({
    metadata: { labels: { app: 'api' } },
    spec: { containers: [{ name: 'api', image: `api:${tag}` }] },
  })
  async function rollOut(tag: number): Promise<void> {
    await real.call('PATCH', `${deployments}/api`, { spec: { template: template(tag) } })
    await finishRollout(`${deployments}/api`, pods)
  }
  await real.call('POST', '/api/v1/namespaces', { metadata: { name: 'rollout' } })
  await vi.waitFor(() => real.call('GET', '/api/v1/namespaces/rollout/serviceaccounts/default'), soon)
  await real.call('POST', deployments, {
    metadata: { name: 'api' },
    spec: { replicas: 2, selector: { matchLabels: { app: 'api' } }, template: template(1) },
  })
  await rollOut(1)
  await rollOut(2)

  const earlierRequests = audited('operator').length
  const { page, visit, click, check } = await openWindow(browser, ['connect', '--context', 'production'], env)
  await page.setViewportSize({ width: 1366, height: 768 })
  // No view shows the workload while it rolls out.
  await visit('objects/namespaces', 'rollout')
  // A watch follows its list, so this window then has the state before the rollout.
  await vi.waitFor(() => {
    const requests = audited('operator').slice(earlierRequests)
    const watched = requests.filter(({ verb }) => verb === 'watch').map(({ requestURI }) => requestURI.split('?')[0])
    expect(watched).toEqual(expect.arrayContaining([...loggedPaths.values()]))
  }, soon)
  await rollOut(3)

  const inspector = await inspect(page, 'deployments.apps', 'api')
  await inspector.getByRole('tab', { name: 'History' }).click()
  await expect.poll(async () => (await lifeRows(page))[0], soon).toMatch(/api:2, then .*api:3$/)
  await check('life-compact')
  await click('Look closer')
  await expect
    .poll(() => lifeRows(page), soon)
    .toContain('Deployment api: image api:1, then image api:2, then image api:3')
  const rows = (await lifeRows(page)).map((row) => row.replace(/ \S+:/, ':').replaceAll(/ on node-.|, then/g, ''))
  expect(rows.slice(1)).toEqual([
    expect.stringMatching(/^ReplicaSet: .*wants 1 wants 0$/),
    expect.stringMatching(/^ReplicaSet: .*wants 2 wants 1 wants 0$/),
    expect.stringMatching(/^Pod: .*Ready Terminating deleted$/),
    expect.stringMatching(/^Pod: .*Ready Terminating deleted$/),
    'ReplicaSet: wants 1 wants 2',
    expect.stringMatching(/^Pod: (no node yet )?starts Ready$/),
    expect.stringMatching(/^Pod: (no node yet )?starts Ready$/),
  ])
  expect(await inspector.locator('.storyboard :is(.number, .arrow)').count()).toBe(0)
  expect(await inspector.getByRole('button', { name: 'Open its story' }).count()).toBe(0)
  expect(await inspector.getByRole('list', { name: 'Changes, newest first' }).innerText()).toMatch(
    /containers\[api\]\.image.*api:2.*api:3.*from ReplicaSet api-.*api:1.*api:2/s,
  )
  await check('life-full')

  await real.call('PATCH', '/api/v1/nodes/node-b', { spec: { unschedulable: true } })
  await (await inspect(page, 'nodes', 'node-b')).getByRole('tab', { name: 'History' }).click()
  await expect.poll(async () => (await lifeRows(page))[0], soon).toMatch(/^Node node-b: .*Ready, then .*cordoned$/)
  await check('life-node')
  await real.call('PATCH', '/api/v1/nodes/node-b', { spec: { unschedulable: false } })
  expectOnlyReads('operator')
})

test('answers say what a namespace-only user cannot know', async () => {
  const { page, see, check } = await openWindow(browser, ['connect', '--context', 'team'], env)
  await see('Showing namespace shop only')
  for (const [question, text, pod = 'report'] of [
    ['Who can read or change this?', /could not be read.*rolebindings.*another authorizer may apply/s],
    ['Who can reach this pod?', /only the namespace shop.*network plugin/s],
    ['How full are the nodes?', /could not be read/],
    ['Why is it Pending?', /uploads is not bound.*a real scheduler/s],
    ['Who is evicted first?', /a real kubelet.*priority 0/s, 'web-'],
  ] as const) {
    await inspect(page, 'pods', pod)
    const answer = await ask(page, question)
    await expect.poll(() => answer.innerText(), soon).toMatch(text)
    await check(`team-${question.replace(/\W+/g, '-')}`)
  }
})

test('a namespace-only user gets clear states through an outage and an expired token', async () => {
  const { bridge, page, see, click, visit, check, received } = await openWindow(
    browser,
    ['connect', '--context', 'team'],
    env,
  )
  await see('Showing namespace shop only')
  await page
    .getByRole('button', { name: /^node-.: The node cannot be read/ })
    .first()
    .waitFor()
  expect(await page.getByRole('group', { name: 'Control plane' }).getByRole('button').count()).toBe(1)
  for (const [view, text] of Object.entries({
    map: /node-[ab]/,
    'map/application/of/shop/uploads/PersistentVolumeClaim': 'Pending',
    problems: "only the claim's events can show why",
    'api-server': 'may not read /metrics',
    scheduler: 'Lease could not be read',
    nodes: 'Nodes could not be read',
    storage: 'Not bound yet',
    'objects/secrets': 'secrets is forbidden',
    'objects/pods': /\d objects in shop/,
  })) {
    await visit(view, text)
    await check(`team-${view}`)
  }

  await inspect(page, 'deployments.apps', 'web')
  const deletion = await ask(page, 'What would deleting it do?')
  await deletion.getByText(/This Deployment and at least \d other objects/).waitFor()
  await deletion.getByText(/May be incomplete: this user may not list/).waitFor()
  await click('Close the inspector')
  await page.getByLabel('Search in this table').clear()

  await visit('objects/configmaps', 'kube-root-ca.crt')
  await real.stopApiserver()
  await see('The cluster cannot be reached.')
  await check('unreachable')
  await real.startApiserver()
  await real.call('POST', '/api/v1/namespaces/shop/configmaps', { metadata: { name: 'after-restart' } })
  await see('after-restart')

  writeFileSync(join(home, 'token'), 'an-expired-token')
  await click('team')
  await click('Connect to team')
  await see('The server rejected the credentials')
  await check('expired')
  writeFileSync(join(home, 'token'), real.users.developer!.token)
  await click('Try again')
  await see('after-restart')
  const report = await bridge.call('remote.copyNamespace', { namespace: 'shop', lab: 'team' })
  expect(report.skipped).toContainEqual({ subject: 'Secret', reason: 'You may not list this kind' })
  expect(report.copied).toEqual(expect.arrayContaining(['Secret/db', 'Deployment/web']))
  await click('Disconnect')
  await page.getByLabel('4 of 4 nodes are Ready').waitFor()
  expect(received()).not.toMatch(new RegExp(`an-expired-token|${real.users.developer!.token}`))
  expectOnlyReads('developer')
})

test('logs, usage and allowed changes work on a cluster with running pods, and the next launch opens a lab', async () => {
  const other = await startLab(['--ephemeral', '--headless'])
  onTestFinished(async () => void (await other.stop()))
  const { kubeconfig } = other.facts
  await kubectl(
    kubeconfig,
    'run ticker --image=busybox -- sh -c',
    'for i in $(seq 999); do echo tick $i; sleep 1; done',
  )
  const context = (parse(readFileSync(kubeconfig, 'utf8')) as Record<string, string>)['current-context']!
  const { page, see, click, visit, check, stop } = await openWindow(
    browser,
    ['connect', '--kubeconfig', kubeconfig, '--context', context],
    env,
  )
  await click(/^Pod default\/ticker/)
  await page.getByRole('tab', { name: 'Logs' }).click()
  await see(/tick \d/)
  await see(`tick ${Number((await page.locator('aside').innerText()).match(/(?<=tick )\d+/g)!.at(-1)) + 1}`)
  await check('logs')
  await page.keyboard.press('Escape')
  await visit('nodes', 'CPU usage')
  await check('usage')
  await page.getByLabel('Namespace to show').fill('default')
  await page.keyboard.press('Enter')
  await visit('objects/pods', '1 object in default')
  await click('Allow changes…')
  await check('allow-changes')
  await click('Allow changes')
  await see('Real cluster · changes allowed')
  await page.getByRole('row', { name: /ticker/ }).click()
  await chooseFromMenu(page, 'Actions', 'Delete')
  await click('Delete')
  await see('Terminating')
  await check('writable')
  await visit('objects/configmaps', 'kube-root-ca.crt')
  await click('Create')
  await click('Review and apply')
  await check('editor')
  await click('Apply')
  await see('2 objects in default')
  await stop()

  const next = await openWindow(browser, ['serve', '--resume'], env)
  await next.click(/^Lab /)
  await next.click('Connect to a cluster…')
  await next.see('current context')
  expect(next.received()).not.toContain('"remote":')
})

test.each([
  ['--list', 0, /\* +production +https:.*operator\n +team .*shop\n$/],
  ['--context typo', 2, /no context "typo"/],
  ['--context team -n Shop', 2, /a namespace is/],
  ['--kubeconfig=', 2, /--kubeconfig is empty/],
  ['--write', 2, /Unknown option/],
])('orrery connect %s', async (flags, code, output) => {
  const result = await orrery(['connect', ...flags.split(' ')], env)
  expect(result.stdout + result.stderr).toMatch(output)
  expect(result.code).toBe(code)
})
