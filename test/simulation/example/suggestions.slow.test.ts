import { expect, test } from 'vitest'
import { isSystem } from '../../../main/explain/objects/workloads.ts'
import type { Chapter } from '../../../preload/contract/story.ts'
import { suggestions, type Action } from '../../../renderer/learning/example/suggestions.ts'
import { runInSequence } from '../../support/sequence.ts'
import { lastCommand, storyOf } from '../support/history.ts'
import { TestTerminal } from '../support/test-terminal.ts'
import { useShop } from './shop-lab.ts'

runInSequence()
const shop = useShop()
const { ok, fails, eventually } = shop
const curl = 'curl -fsS -m 5 --cacert ~/shop.crt https://shop.example'
const order = `${curl}/orders -d product=moon`
const limitMs = 300_000

async function perform({ command, power }: Action): Promise<string> {
  if (!power) return ok(command!)
  const names = await ok(`kubectl get nodes -l topology.kubernetes.io/zone=${power.zone} -o jsonpath={..metadata.name}`)
  for (const machine of names.split(' '))
    shop.stored.lab.cluster.fault({ type: power.isOn ? 'powerOn' : 'powerOff', machine })
  return names
}
const lastStory = (): string => JSON.stringify(storyOf(shop.stored.lab, lastCommand(shop.stored.lab)))
const lastChapters = (): readonly Chapter[] => storyOf(shop.stored.lab, lastCommand(shop.stored.lab)).chapters
/** Only a call that is typed has a story. */
const type = (line: string): Promise<string> => new TestTerminal(shop.stored.lab, { machine: '' }).type(`${line}\r`)

async function dueUndos(): Promise<string[]> {
  const read = async (name: string) => JSON.parse(await ok(`kubectl -n shop get deployment ${name} -o json`))
  const deployments = { cache: await read('cache'), orders: await read('orders') }
  const notReady = await ok('kubectl get nodes -L topology.kubernetes.io/zone | grep NotReady || true')
  const state = {
    deployment: (name) => deployments[name],
    isPoweredOff: (zone) => notReady.includes(zone),
  }
  return suggestions.filter(({ undo }) => undo?.isDue(state)).map(({ id }) => id)
}

async function expectHealthy(): Promise<void> {
  for (let waits = 0; waits < 12 && shop.flaws().length > 0; waits++) await ok('sleep 15')
  expect(shop.flaws()).toEqual([])
  await ok(order)
}

/** Each runs a suggestion, and checks what its text promises. */
const checks: Record<string, (suggestion: (typeof suggestions)[number]) => Promise<void>> = {
  async open({ page, withoutPorts }) {
    expect(await perform(withoutPorts!)).toContain('Telescope')
    const port = await ok(`kubectl -n ${page!.namespace} get ${page!.object} -o jsonpath={.spec.ports[0].port}`)
    expect(Number(port)).toBe(page!.port)
    expect(await ok(`${curl}/checkout -d product=chart`)).toContain('Star chart, €12')
    await fails(`${curl}/orders -d product=comet`)
    const requests = async (service: string): Promise<string[]> =>
      (await ok(`kubectl -n shop logs -l app=${service} --tail=-1`)).match(/(?<=^\S+:\d+ )\w+ \/\S* \d+(?= \d+ms$)/gm)!
    const [storefront, orders] = [await requests('storefront'), await requests('orders')]
    expect(storefront.filter((line) => /checkout|400|healthz/.test(line)).sort()).toEqual([
      'POST /checkout 201',
      'POST /orders 400',
    ])
    expect(orders.filter((line) => line !== 'POST /orders 201')).toEqual(['POST /orders 400'])
    expect(await requests('catalogue')).toContain('GET /products 200')
  },
  async order({ command }) {
    const placed = /{.*}/.exec(await type(command!))![0]
    const answers = lastChapters()
      .filter(({ type }) => type === 'answer')
      .flatMap(({ about }) => about)
      .join()
    for (const party of ['storefront', 'orders', 'catalogue', 'cache', 'database']) expect(answers).toContain(party)
    const { parties, rows } = storyOf(shop.stored.lab, lastCommand(shop.stored.lab)).call!.picture!
    const database = parties.findIndex(({ object }) => object?.name === 'database-0')
    const boxes = rows.flatMap((row) => (row.type === 'box' && row.party === database ? row.lines : []))
    expect(boxes.join()).toContain('LPUSH')
    expect(await ok('kubectl -n shop exec database-0 -- valkey-cli LRANGE orders 0 5')).toContain(placed)
  },
  async rush(suggestion) {
    await perform(suggestion)
    const { lab } = shop.stored
    const rush = lastCommand(lab)
    await ok('sleep 70')
    const { outcome, chapters } = storyOf(lab, rush)
    expect(outcome.sentence).toMatch(/^[^.]*controlplane/)
    expect(chapters.filter(({ failed }) => failed)).toEqual([])
    const scaling = lab.cluster.observer.history.commands
      .list()
      .find(({ happenings = [] }) => happenings.some(({ type }) => type === 'scaled'))!
    expect(storyOf(lab, { type: 'command', id: scaling.id }).outcome.title).not.toContain('works')
    expect(await shop.replicas('storefront')).toBeGreaterThan(2)
    await ok('sleep 260')
    expect(await shop.replicas('storefront')).toBe(2)
    expect(await shop.failedVisits('6m')).toEqual([])
  },
  async cache(suggestion) {
    await perform(suggestion)
    await ok('sleep 30')
    expect(await type(order)).toContain('"number"')
    expect(lastChapters().filter(({ failed }) => failed)).toMatchObject([{ about: ['Service/shop/cache'] }])
    expect(await ok('kubectl -n shop logs -l app=catalogue --tail=-1')).toContain('without the cache')
    expect(await shop.failedVisits('1m')).toEqual([])
  },
  async database(suggestion) {
    const placed = await ok(order)
    await perform(suggestion)
    await eventually(order)
    expect(await ok('kubectl -n shop exec database-0 -- valkey-cli LRANGE orders 0 -1')).toContain(placed)
  },
  async backup(suggestion) {
    const before = await shop.orders()
    const job = (await perform(suggestion)).split(' ')[0]
    const log = await ok(`kubectl -n shop wait ${job} --for=condition=Complete; kubectl -n shop logs ${job}`)
    expect(Number(log.split(' ').at(-1))).toBeGreaterThanOrEqual(before)
  },
  async policy({ command }) {
    await fails(command!)
    expect(lastStory()).toContain('NetworkPolicy')
    await ok(command!.replace('storefront', 'orders'))
  },
  async zone(suggestion) {
    expect(await perform(suggestion)).toBe('worker-3')
    await ok('sleep 120')
    expect(shop.flaws()).not.toEqual([])
    expect(await shop.failedVisits('45s')).toEqual([])
    await ok(order)
  },
  async 'bad-release'(suggestion) {
    await perform(suggestion)
    await ok(`sleep 60; ${order}`)
    expect(shop.flaws()).toMatchObject([
      {
        cause: expect.stringMatching(/PAYMENT_HOST.*orders:bad/),
        culprit: { field: 'spec.template.spec.containers[0].image' },
        otherEnds: [{ field: 'spec.template.spec.containers[0].env' }],
        change: { fields: [{ path: 'spec.template.spec.containers[0].image' }] },
        fix: { type: 'undo' },
      },
    ])
    expect(await shop.replicas('orders')).toBe(2)
    expect(await shop.failedVisits('1m')).toEqual([])
  },
  async change(suggestion) {
    await perform(suggestion)
    await ok('kubectl -n shop rollout status deployment/storefront; sleep 10')
    expect(await ok(curl)).toContain('a starry night')
    expect(await shop.failedVisits('40s')).toEqual([])
  },
}

test('there are ten suggestions, and the new shop is healthy', async () => {
  expect(suggestions.map(({ id }) => id)).toEqual(Object.keys(checks))
  expect(suggestions).toHaveLength(10)
  // The user has typed nothing yet.
  const { commands } = shop.stored.lab.cluster.observer.history
  expect(commands.list().filter(({ origin }) => origin !== 'cluster')).toEqual([])
  await ok('sleep 30')
  expect(shop.flaws()).toEqual([])
})

test("the registry counts as the cluster's own, and the shop does not", async () => {
  async function marks(namespace: string): Promise<Set<boolean>> {
    const lines = await ok(
      `kubectl -n ${namespace} get all -o jsonpath='{range .items[*]}{.metadata.labels}{"\\n"}{end}'`,
    )
    const labels = lines
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line || '{}'))
    return new Set(
      labels.map((each) => isSystem({ apiVersion: '', kind: '', metadata: { name: '', namespace, labels: each } })),
    )
  }
  expect(await marks('registry')).toEqual(new Set([true]))
  expect(await marks('shop')).toEqual(new Set([false]))
})

test.each(suggestions)(
  '$id does what it says, and leads back to health',
  async (suggestion) => {
    await checks[suggestion.id]!(suggestion)
    expect(await dueUndos()).toEqual(suggestion.undo ? [suggestion.id] : [])
    if (suggestion.undo) await perform(suggestion.undo)
    await expectHealthy()
    expect(await dueUndos()).toEqual([])
  },
  limitMs,
)

test(
  'a restart keeps the orders and the release, installs nothing, and the visitors come back',
  async () => {
    const placed = await ok(order)
    await ok('kubectl -n shop delete role support')
    await shop.stored.reopen()
    await shop.install()
    await eventually(order)
    expect(await ok('kubectl -n shop exec database-0 -- valkey-cli LRANGE orders 0 -1')).toContain(placed)
    await fails('kubectl -n shop get role support')
    await ok('kubectl apply -f ~/workspace/shop/manifests/access.yaml')
    expect(await ok(curl)).toContain('a starry night')
    const before = await shop.orders()
    await ok('sleep 120')
    expect(await shop.orders()).toBeGreaterThan(before)
    await expectHealthy()
  },
  limitMs,
)
