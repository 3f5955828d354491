import { beforeAll, expect, test } from 'vitest'
import { anatomyOf } from '../../../main/explain/story/anatomy/anatomy.ts'
import { listProblems } from '../../../main/cluster/lab-problems.ts'
import { hintedTerminal } from '../../../main/explain/hints/testing/hinted-terminal.ts'
import { RandomSource } from '../../../main/kernel/random.ts'
import { storySnapshots } from '../../../main/cluster/lab-snapshot.ts'
import { maskFor, shownCommands, shownRecords, shownStory } from '../../../main/explain/story/history-feed.ts'
import { quoteWord } from '../../../main/text/quote.ts'
import type { Subject } from '../../../preload/contract/history.ts'
import { mask } from '../../../preload/contract/secret-values.ts'
import { leakIn, secretValues } from '../../support/planted-secrets.ts'
import { apply } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

const random = new RandomSource(Number(process.env['SECRET_SEED'] ?? 88)).stream('secrets')
const values = secretValues(random)
const [unstored = ''] = secretValues(random)
const quoted = (word: string): string => quoteWord(word, 'posix')
const shell = (script: string) => ({ command: ['sh', '-c', script] })
const idle = shell('sleep 9999')

/** Where a container puts `$V`. The padding moves it across the places at which texts are cut. */
const places: Record<string, (padding: string) => object> = {
  log: (padding) => shell(`printf '%s\\n' "error: ${padding} $V was rejected"; exit 1`),
  message: (padding) => shell(`printf %s "${padding} $V" > /dev/termination-log; exit 1`),
  probe: (padding) => ({ ...idle, readinessProbe: { exec: shell(`printf %s "${padding} $V"; exit 1`) } }),
  hook: (padding) => ({ ...idle, lifecycle: { postStart: { exec: shell(`printf %s "${padding} $V"; exit 1`) } } }),
  program: () => ({ command: ['$(V)'] }),
  host: () => shell('while true; do wget -qO- -T1 "http://$(printf %s "$V" | head -c 50).shop/"; sleep 5; done'),
}
const pods = values.flatMap((_, index) =>
  Object.entries(places).map(([place, fieldsOf]) => {
    const env = [{ name: 'V', valueFrom: { secretKeyRef: { name: 'app', key: `k${index}` } } }]
    const padding = 'so '.repeat(Math.floor(random.float() * 55))
    const containers = [{ name: 'c', image: 'busybox', env, ...fieldsOf(padding) }]
    return { apiVersion: 'v1', kind: 'Pod', metadata: { name: `${place}-${index}` }, spec: { containers } }
  }),
)

let lab: SimulatedLab
const hints: { readonly text: string; readonly correction?: string; readonly hasSecrets?: boolean }[] = []

beforeAll(async () => {
  lab = await bootedLab({ workers: 0 })
  const terminal = hintedTerminal(lab.cluster)
  const type = async (line: string): Promise<void> => {
    const { hint } = await lab.cluster.kernel.settle(terminal(line), 300_000)
    if (hint) hints.push(hint)
  }
  const literals = values.map((value, index) => quoted(`--from-literal=k${index}=${value}`))
  await type(`kubectl create secret generic app ${literals.join(' ')}`)
  await type(apply(JSON.stringify({ apiVersion: 'v1', kind: 'List', items: pods })))
  await type(`kubectl create secret generic other --from-litteral=k=${unstored}`)
  await type(`kubectl patch secret app -p '{"data":{"k":"${unstored}!"}}'`)
  for (const value of values.slice(0, 3)) {
    await type(`kubectl craete configmap copy ${quoted(`--from-literal=k=${value}`)}`)
    await type(`kubectl get pods -n ${quoted(value)}`)
  }
  await type('sleep 75')
}, 300_000)

function stories(showSecrets: boolean): unknown[] {
  const { observer } = lab.cluster
  const subjects: Subject[] = [
    ...shownCommands(observer).map(({ id }): Subject => ({ type: 'command', id })),
    ...pods.map(({ metadata }): Subject => ({ type: 'object', key: `Pod/default/${metadata.name}` })),
  ]
  return subjects.map((subject) =>
    shownStory(observer, { subject, deltas: true, showSecrets }, storySnapshots(lab.cluster)),
  )
}

const problems = (showSecrets: boolean): unknown => listProblems(lab.cluster, { expectedDenials: [], showSecrets })

function expectNoLeak(shown: unknown): void {
  for (const value of [...values, unstored]) expect(leakIn(shown, value)).toBeUndefined()
}

test.each([
  ['findings', problems],
  ['stories', stories],
])('%s have the values only on request', { timeout: 60_000 }, (_, read) => {
  expectNoLeak(read(false))
  const revealed = read(true)
  for (const value of values) expect(leakIn(revealed, value)).toBeDefined()
})

test('hints show no value, and type the real one', () => {
  expectNoLeak(hints.map(({ text, correction, hasSecrets }) => [text, hasSecrets ? '' : correction]))
  for (const { correction = '' } of hints) expect(correction).not.toContain(mask)
  for (const value of [values[0]!, unstored]) expect(leakIn(hints, value)).toBeDefined()
})

test('the commands that the search box lists, their parts and the pictures’ records show no value', () => {
  const { observer } = lab.cluster
  const commands = shownCommands(observer)
  expectNoLeak(commands.map(({ title, argv }) => [title, argv]))
  for (const { id } of commands) {
    const masked = maskFor(observer, { type: 'command', id })
    const { parts, manifest, ...requests } = anatomyOf(observer.history, { commandId: id }, masked)
    const shownParts = parts.map((part) => ({ ...part, words: part.maskedWords ?? part.words }))
    expectNoLeak([shownParts, manifest?.maskedText ?? manifest?.text, requests])
  }
  for (const kind of ['pod-lane', 'cri-call', 'lookup', 'connection'] as const)
    expectNoLeak(shownRecords(observer, { kinds: [kind], limit: 200 }).records.map(({ facts }) => facts))
})

test('values stay masked after their Secret is deleted', { timeout: 60_000 }, async () => {
  await lab.cluster.kernel.settle(hintedTerminal(lab.cluster)('kubectl delete secret app; sleep 2'), 60_000)
  expectNoLeak([problems(false), stories(false)])
})
