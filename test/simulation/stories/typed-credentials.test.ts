/** Plants a token in each place of `planted-secrets.ts`, and searches all that the lab sends to a window or an assistant. */
import { beforeAll, expect, test } from 'vitest'
import { threadServices, type ThreadServices } from '../../../main/cluster-thread/thread-services.node.ts'
import { listProblems } from '../../../main/cluster/lab-problems.ts'
import { storySnapshots } from '../../../main/cluster/lab-snapshot.ts'
import { listStories, storyMarkdown } from '../../../main/cluster/lab-stories.ts'
import { hintedTerminal } from '../../../main/explain/hints/testing/hinted-terminal.ts'
import { shownCommands, shownRecords, shownStory } from '../../../main/explain/story/history-feed.ts'
import { mask } from '../../../preload/contract/secret-values.ts'
import { leakIn, plantedCommands, plantingScene, readableCommands } from '../../support/planted-secrets.ts'
import { TranscriptAssistant } from '../../transcripts/support/assistant.ts'
import { adminShell } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

let lab: SimulatedLab
let assistant: TranscriptAssistant
let streams: ThreadServices['streams']
/** What the streams of the dashboards and pictures have sent. */
const sent: unknown[] = []

function read(name: keyof typeof streams, query: object): void {
  const stop = streams[name](
    query as never,
    (event: unknown) => void sent.push(event),
    () => {},
  )
  stop()
}

beforeAll(async () => {
  lab = await bootedLab({ workers: 0 })
  assistant = new TranscriptAssistant(lab)
  await adminShell(() => lab).ok(plantingScene)
  streams = threadServices(lab.cluster).streams
  for (const line of [...plantedCommands.map((each) => each.line), ...readableCommands]) {
    await assistant.type(line)
    // A request is kept only for a while.
    for (const spanId of commands()[0]!.rootIds.filter((id) => lab.cluster.observer.requests.get(id))) {
      read('observe.request', { spanId })
      read('observe.trace', { rootId: spanId })
    }
  }
  await lab.cluster.kernel.runFor(60_000)
}, 120_000)

const commands = () => shownCommands(lab.cluster.observer)
const storyOf = (id: string, showSecrets = false) =>
  shownStory(
    lab.cluster.observer,
    { subject: { type: 'command', id }, deltas: true, board: true, showSecrets },
    storySnapshots(lab.cluster),
  )

const leaksIn = (shown: unknown): string[] => plantedCommands.flatMap(({ token }) => leakIn(shown, token) ?? [])

test('stories have the tokens only on request, and offer no command with a mask', () => {
  const stories = commands().map(({ id }) => storyOf(id))
  expect(leaksIn([stories, commands().map(({ title, argv, typed }) => [title, argv, typed])])).toEqual([])
  const steps = stories.flatMap(({ chapters }) => chapters.flatMap((chapter) => chapter.steps))
  expect(steps.map(({ leads }) => leads?.command).join()).not.toContain(mask)
  const revealed = commands().map(({ id }) => storyOf(id, true))
  const withButton = revealed.filter(({ hasSecrets }) => hasSecrets)
  expect(plantedCommands.filter(({ token }) => !leakIn(withButton, token))).toEqual([])
})

test('what is not secret stays readable', () => {
  const shown = commands().slice(0, readableCommands.length).reverse()
  expect(shown.map(({ argv }) => argv?.join(' '))).toEqual(readableCommands)
  for (const { id } of shown) expect(storyMarkdown(lab.cluster, id)).not.toMatch(/•|…\//)
})

test('shared stories and Problems have none', () => {
  const problems = listProblems(lab.cluster, { expectedDenials: [] })
  expect(JSON.stringify(problems)).toContain(`was refused ${mask}`)
  const files = commands().map(({ id }) => storyMarkdown(lab.cluster, id))
  expect(leaksIn([files, listStories(lab.cluster), problems])).toEqual([])
})

test('the dashboards and pictures get none', () => {
  const { observer, machines } = lab.cluster
  for (const process of [...machines.values()].flatMap((machine) => machine.processes())) {
    for (const topic of process.topics()) read('observe.topic', { processId: process.id, topic })
    read('observe.journal', { processId: process.id, tail: 2_000 })
  }
  for (const { metadata } of lab.cluster.load.objects.list({ group: '', kind: 'Pod' }))
    read('observe.pod', { ...metadata, machine: 'controlplane' })
  read('observe.traces', { limit: 400, userOnly: false })
  for (const name of ['observe.dns', 'observe.notes', 'observe.countdowns', 'time.timeline'] as const) read(name, {})
  for (const { id } of commands()) {
    const subject = { type: 'command', id } as const
    for (const component of ['api-server', 'runtime', 'kubelet']) read('observe.work', { component, subject })
    read('observe.keys', { subject })
    const kinds = ['request', 'pod-lane', 'cri-call', 'lookup', 'connection'] as const
    sent.push(shownRecords(observer, { kinds, subject, limit: 200 }))
  }
  expect(JSON.stringify(sent)).toContain(mask)
  expect(leaksIn(sent)).toEqual([])
})

test('an assistant gets none', async () => {
  const answers = [
    await assistant.call('recent_commands', 'count: 50'),
    await assistant.call('problems', ''),
    await assistant.call('kubectl', 'args: [get, "pods,deployments,configmaps", -o, yaml]'),
    await assistant.call('kubectl', 'args: [logs, web]'),
    await assistant.call('kubectl', 'args: [describe, pods]'),
  ]
  for (const { id } of commands()) answers.push(await assistant.call('story', `id: ${id}, steps: true`))
  expect(answers.filter((answer) => answer.startsWith('Error:'))).toEqual([])
  expect(answers[0]).toContain('Authorization: Bearer $TOKEN')
  expect(leaksIn(answers)).toEqual([])
})

test('a hint withholds a correction that has a credential', async () => {
  const line = `kubectl exce box -- curl -u jane:${plantedCommands[0]!.token} web`
  const { hint } = await lab.settle(hintedTerminal(lab.cluster)(line))
  expect(hint).toMatchObject({ hasSecrets: true, correction: line.replace('exce', 'exec') })
})

test('a command is shown as typed only while it has no secret', async () => {
  await assistant.type('kubectl create configmap "c-$RANDOM"')
  expect(commands()[0]).toMatchObject({ typed: 'kubectl create configmap "c-$RANDOM"' })
  const line = `kubectl annotate pod web note=Zq81'xk'"Tw55Lm"`
  await assistant.type(line)
  expect(commands()[0]).toMatchObject({ typed: line })
  await assistant.type('kubectl create secret generic later --from-literal=pin=Zq81xkTw55Lm')
  expect(commands()[1]!.argv).toContain(`note=${mask}`)
  expect(commands()[1]!.typed).toBeUndefined()
})
