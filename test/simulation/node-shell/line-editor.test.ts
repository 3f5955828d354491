import { beforeAll, expect, test } from 'vitest'
import {
  consoleLabel,
  ConsoleSessions,
  type ConsoleInput,
  type ConsoleListener,
} from '../../../main/cluster/console/console-sessions.ts'
import { replayRun } from '../../../main/experiments/replay/replay.ts'
import type { RecordedInput } from '../../../main/kernel/input-log.ts'
import type { EditedLine, Mark } from '../../../preload/contract/terminal-marks.ts'
import { createLab, type SimulatedLab } from '../support/simulated-lab.ts'

const [tab, shiftTab, enter, escape, backspace] = ['\t', '\x1b[Z', '\r', '\x1b', '\x7f']
const [up, down, right, left, end] = ['\x1b[A', '\x1b[B', '\x1b[C', '\x1b[D', '\x1b[F']
const [pageUp, pageDown] = ['\x1b[5~', '\x1b[6~']

async function startedLab(): Promise<SimulatedLab> {
  const lab = untouchedLab()
  await lab.cluster.kernel.runFor(20_000)
  return lab
}

function untouchedLab(): SimulatedLab {
  const lab = createLab({ workers: 1, seed: 7, digest: true })
  lab.cluster.machines.get('controlplane')!.process('tester')!.crash()
  lab.cluster.boot()
  return lab
}

/** A window's login, which keeps each write with its marks. */
class Login {
  readonly writes: { readonly text: string; readonly marks: readonly Mark[] }[] = []
  readonly #lab: SimulatedLab
  readonly #id: number
  readonly #sessions: ConsoleSessions
  readonly #listener: ConsoleListener | undefined

  constructor(lab: SimulatedLab, id: number, { takesMarks = true, isHeard = true } = {}) {
    this.#lab = lab
    this.#id = id
    this.#sessions = new ConsoleSessions(lab.cluster)
    const onOutput: ConsoleListener['onOutput'] = (_, bytes, marks = []) =>
      void this.writes.push({ text: new TextDecoder().decode(bytes), marks })
    this.#listener = isHeard ? { onOutput, onExit: () => {} } : undefined
    this.#enter({ type: 'open', id, machine: '', tty: true, stdin: true, isInWindow: true, takesMarks })
  }

  get moments(): Mark[2][] {
    return this.writes.flatMap(({ marks }) => marks.map((mark) => mark[2]))
  }

  get line(): EditedLine {
    return this.moments.findLast((moment) => moment.type === 'line')!
  }

  get labels(): string[] | undefined {
    return this.line.list?.choices.map(({ label }) => label)
  }

  get lastRun(): string | undefined {
    return this.moments.findLast((moment) => moment.type === 'run')?.text
  }

  /** Each argument arrives by itself, as a key or a paste does. */
  async press(...keys: string[]): Promise<EditedLine> {
    for (const key of keys) {
      this.#enter({ type: 'input', id: this.#id, bytes: Buffer.from(key).toString('base64') })
      await this.#lab.cluster.kernel.runFor(500)
    }
    return this.line
  }

  #enter(input: ConsoleInput): void {
    this.#lab.cluster.kernel.input(consoleLabel, input, () => this.#sessions.apply(input, this.#listener))
  }
}

let lab: SimulatedLab
let logins = 0

/** A login with an empty history, in a folder of known files. */
async function login(options?: { takesMarks: boolean }): Promise<Login> {
  const session = new Login(lab, ++logins, options)
  await session.press('mkdir -p /tmp/t/box; cd /tmp/t; touch box/{in,out} note-{a,b} page-{10..29} "x y"; history -c\r')
  return session
}

beforeAll(async () => {
  lab = await startedLab()
  return () => lab.cluster.stop()
})

test('Tab inserts what is certain and lists the rest, and Enter still runs the line', async () => {
  const session = await login()
  expect(await session.press('ls n', tab)).toMatchObject({ text: 'ls note-', list: { total: 2, typedLength: 5 } })
  expect(session.labels).toEqual(['note-a', 'note-b'])
  expect(session.line.list).not.toHaveProperty('selected')
  expect(await session.press(enter)).not.toHaveProperty('list')
  expect(session.lastRun).toBe('ls note-')
  expect(await session.press('ls x', tab)).toEqual({ type: 'line', text: 'ls x\\ y ', cursor: 8 })
})

test('keys move through the list, of which only the drawn part is sent', async () => {
  const session = await login()
  await session.press('ls p', tab)
  const moves = [tab, down, shiftTab, up, down, pageDown, pageDown, pageDown, pageUp]
  const places: string[] = []
  for (const key of moves) {
    const { list } = await session.press(key)
    expect(list).toMatchObject({ total: 20, choices: { length: 8 } })
    places.push(`${list!.selected} from ${list!.first}`)
  }
  expect(places.join(', ')).toBe(
    '0 from 0, 1 from 0, 0 from 0, 19 from 12, 0 from 0, 8 from 8, 16 from 12, 19 from 12, 11 from 4',
  )
  const before = session.lastRun
  expect(await session.press(enter)).toEqual({ type: 'line', text: 'ls page-21 ', cursor: 11 })
  expect(session.lastRun).toBe(before)
})

test('typing narrows the list, Backspace widens it, and leaving the word closes it', async () => {
  const session = await login()
  expect((await session.press('ls p', tab, down, '2')).list).toMatchObject({ total: 10 })
  expect(session.line.list).not.toHaveProperty('selected')
  expect((await session.press('z')).list).toMatchObject({ unmatched: 'page-2z', total: 24 })
  expect((await session.press(backspace, backspace)).list).toMatchObject({ total: 20 })
  expect(await session.press(' ', backspace)).not.toHaveProperty('list')
  expect(await session.press(tab, left)).not.toHaveProperty('list')
})

test('Escape closes the list, and is Meta otherwise', async () => {
  const session = await login()
  expect(await session.press('ls n', tab, escape, 'b')).toEqual({ type: 'line', text: 'ls note-b', cursor: 9 })
  expect(await session.press(escape, 'b')).toMatchObject({ text: 'ls note-b', cursor: 8 })
  expect(await session.press('\x03', 'ls n', tab, `${escape}b`)).toEqual({ type: 'line', text: 'ls note-', cursor: 3 })
})

test('a partial choice leads on, whether Tab, Enter or a click takes it', async () => {
  const session = await login()
  await session.press('ls b', tab)
  expect([session.line.text, session.labels]).toEqual(['ls box/', ['in', 'out']])
  await session.press('\x03', 'ls ', tab, tab, enter)
  expect([session.line.text, session.labels]).toEqual(['ls box/', ['in', 'out']])
  await session.press('\x03', 'ls ', tab)
  await session.press(session.line.list!.choices[0]!.keys)
  expect(await session.press(session.line.list!.choices[1]!.keys)).toMatchObject({ text: 'ls box/out ' })
  expect(session.line).not.toHaveProperty('list')
})

test('a flag leads on to its values, and a guess is listed but never inserted unasked', async () => {
  const session = await login()
  await session.press('kubectl run web --dry', tab)
  expect([session.line.text, session.labels]).toEqual(['kubectl run web --dry-run=', ['client', 'server', 'none']])
  expect(await session.press('\x03', 'kubectl get pods --lector', tab)).toMatchObject({
    text: 'kubectl get pods --lector',
  })
  const guess = session.line.list!.choices.find(({ label }) => label.endsWith(' --selector='))!
  expect(await session.press(guess.keys)).toMatchObject({ text: 'kubectl get pods --selector=' })
})

test('a wrong guess lists every choice, and a choice replaces it', async () => {
  const session = await login()
  const text = 'kubectl run web --restart=no'
  expect(await session.press(text, tab)).toMatchObject({ text, list: { unmatched: 'no', total: 3 } })
  expect(await session.press(tab)).toMatchObject({ text })
  expect(await session.press(enter)).toMatchObject({ text: 'kubectl run web --restart=Never ' })
})

test('typing in an open list of fields searches the nested ones', async () => {
  const session = await login()
  await session.press('kubectl get nodes -o jsonpath="{.items[*].status.', tab, 'o', 's')
  expect(await session.press(session.line.list!.choices[0]!.keys)).toMatchObject({
    text: 'kubectl get nodes -o jsonpath="{.items[*].status.nodeInfo.osImage}" ',
  })
})

test('revisions are listed after their flag, however it got there', async () => {
  const session = await login()
  await session.press('k create deploy hr-app --image=nginx:1.27\r', 'k set image deploy hr-app nginx=nginx:1.28\r')
  for (const keys of [
    ['--to-revision=', tab],
    ['--to-r', tab],
    ['--version', tab, down, enter],
  ]) {
    await session.press('\x03', 'k rollout undo deploy hr-app ', ...keys)
    expect(session.labels).toEqual(['2', '1'])
  }
})

test('Tab says that it found nothing, until the next key', async () => {
  const session = await login()
  expect((await session.press('ls qq/', tab)).list).toMatchObject({ total: 0 })
  expect(await session.press('q')).not.toHaveProperty('list')
})

test('keys that arrive together neither choose from a list nor take a suggestion', async () => {
  const session = await login()
  await session.press(`echo n${tab}${tab}${enter}`)
  expect(session.lastRun).toBe('echo note-')
  await session.press(`echo${end}${enter}`)
  expect(session.lastRun).toBe('echo')
})

test('the newest history line is suggested at the end of the line, and never runs unless taken', async () => {
  const session = await login()
  await session.press('echo old\r', 'echo one two\r')
  expect(await session.press('echo o')).toMatchObject({ suggestion: 'ne two' })
  expect(await session.press(left)).not.toHaveProperty('suggestion')
  expect(await session.press(right)).toMatchObject({ text: 'echo o', suggestion: 'ne two' })
  expect(await session.press(`${escape}f`)).toMatchObject({ text: 'echo one', suggestion: ' two' })
  for (const key of [right, end, '\x05', '\x06'])
    expect(await session.press('\x15', 'ec', key)).toEqual({ type: 'line', text: 'echo one two', cursor: 12 })
  expect(await session.press('\x15', 'echo ol', enter)).not.toHaveProperty('suggestion')
  expect(session.lastRun).toBe('echo ol')
  expect(await session.press('\x12', 'e')).not.toHaveProperty('suggestion')
  expect(await session.press('\x03', 'echo "\r', 'e')).not.toHaveProperty('suggestion')
})

test("a key's echo and its marks are one write", async () => {
  const session = await login()
  await session.press('echo one\r', 'e')
  const count = session.writes.length
  await session.press('c')
  expect(session.writes.slice(count)).toEqual([
    {
      text: 'c',
      marks: [
        [0, 1, { type: 'tone', tone: 'strong' }],
        [1, 0, { type: 'line', text: 'ec', cursor: 2, suggestion: 'ho one' }],
      ],
    },
  ])
})

test('without marks, as in an exam, Tab prints its choices and Right takes nothing', async () => {
  const session = await login({ takesMarks: false })
  await session.press('echo one\r', 'echo', right, ' n', tab, tab, tab, enter)
  const text = session.writes.map((write) => write.text).join('')
  expect(text).toContain('\r\nnote-a  note-b\r\n')
  expect(text).toContain('\x1b[?2004lnote-\r\n')
  expect(session.moments).toEqual([])
})

test('a run that used the list, suggestions and ssh has one digest: heard, unheard and replayed', async () => {
  const play = async (isHeard: boolean): Promise<[SimulatedLab, Login]> => {
    const live = await startedLab()
    const session = new Login(live, 1, { isHeard })
    await session.press('kubectl describe node ', tab, 'w', backspace, pageDown, enter, enter)
    await session.press('kubectl d', `${escape}f`, right, enter)
    await session.press('ssh worker-', tab, enter, 'touch /tmp/a1 /tmp/a2\r', 'rm /tmp/a', tab, up, enter, enter)
    await session.press('tou', end, enter, 'ls /', tab, escape, '\x03', 'exit\r')
    return [live, session]
  }
  const [live, session] = await play(true)
  expect(session.moments.flatMap((moment) => (moment.type === 'run' ? [moment.text] : []))).toEqual([
    'kubectl describe node worker-1',
    'kubectl describe node worker-1',
    'ssh worker-1',
    'touch /tmp/a1 /tmp/a2',
    'rm /tmp/a2',
    'touch /tmp/a1 /tmp/a2',
    'exit',
  ])
  const [unheard] = await play(false)
  const replayed = untouchedLab()
  replayRun(replayed.cluster, JSON.parse(JSON.stringify(live.cluster.kernel.inputs.recorded)) as RecordedInput[])
  await replayed.cluster.kernel.runUntil(live.cluster.kernel.now())
  for (const other of [unheard, replayed]) {
    expect(other.cluster.kernel.executed).toBe(live.cluster.kernel.executed)
    expect(other.cluster.kernel.digest.value).toBe(live.cluster.kernel.digest.value)
    expect(other.traceDigest()).toBe(live.traceDigest())
  }
})
