import { stripVTControlCharacters } from 'node:util'
import { afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'
import type { LoginEvent } from '../../../main/cluster/console/console-services.ts'
import { consoleLabel, ConsoleSessions, type ConsoleInput } from '../../../main/cluster/console/console-sessions.ts'
import { settleMs, waitMs } from '../../../main/lab/terminals/button-commands.ts'
import { sessionsMax, Terminals, type TerminalOptions } from '../../../main/lab/terminals/terminals.ts'
import { shellPlaces } from '../../../main/programs/shell/interactive/waiting-shells.ts'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import type { ShellKubeconfig } from '../../../preload/contract/shell-kubeconfig.ts'
import type { Moment } from '../../../preload/contract/terminal-marks.ts'
import type { ButtonCommand } from '../../../preload/contract/terminal.ts'
import { createLab, type SimulatedLab } from '../support/simulated-lab.ts'

let lab: SimulatedLab
let terminals: Terminals
let first: string
let isRunning: boolean

/** The cluster thread's console, in this thread. */
function consoleBridge(): Bridge {
  const sessions = new ConsoleSessions(lab.cluster)
  const enter = (input: ConsoleInput, emit?: (event: LoginEvent) => void): void =>
    void lab.cluster.kernel.input(consoleLabel, input, () =>
      sessions.apply(input, {
        onOutput: (_, bytes, marks) => emit?.({ type: 'output', bytes, ...(marks && { marks }) }),
        onExit: (exitCode, lost) => emit?.({ type: 'exit', exitCode, lost }),
      }),
    )
  const listen = (_: string, open: ConsoleInput, emit: (event: LoginEvent) => void) => {
    if (open.type === 'open' && open.machine === 'gone')
      queueMicrotask(() => emit({ type: 'unreachable', reason: 'gone is down' }))
    else enter(open, emit)
    return () => enter({ type: 'close', id: open.id })
  }
  const call = async (name: string, input: ConsoleInput) =>
    name === 'console.places' ? shellPlaces(lab.cluster.kernel) : enter(input)
  return { listen, call } as unknown as Bridge
}

/** Runs the lab's clock and the host's together. */
async function pass(ms: number): Promise<void> {
  for (let left = ms; left > 0; left -= 250) {
    await lab.cluster.kernel.runFor(250)
    await vi.advanceTimersByTimeAsync(250)
    await new Promise((resolve) => setImmediate(resolve))
  }
}

async function start(options: TerminalOptions = {}): Promise<void> {
  const bridge = consoleBridge()
  const noHost = () => expect.unreachable()
  terminals = new Terminals(noHost, () => (isRunning ? bridge : undefined), options)
  first = (await terminals.open({ kind: 'node', machine: '' }, 200, 24)).id
  await pass(500)
}

async function type(keys: string, id = first, ms = settleMs + 250): Promise<void> {
  terminals.write(id, keys)
  await pass(ms)
}

const send = (text: string, more: Partial<ButtonCommand> = {}) =>
  terminals.enter({ text, runs: true, activeId: first, machine: '', columns: 200, rows: 24, ...more })

/** Returns the terminal that took the command. */
async function click(text: string, more: Partial<ButtonCommand> = {}): Promise<string> {
  const [{ session }] = await Promise.all([send(text, more), pass(settleMs + 750)])
  return session.id
}
const lesson = { lesson: { shown: [], interrupts: false } }

function outputOf(id: string): { text: string; moments: Moment[] } {
  const found = { text: '', moments: [] as Moment[] }
  const stop = terminals.listen(
    id,
    (event) => {
      if (event.type !== 'data') return
      found.text += stripVTControlCharacters(event.data)
      found.moments.push(...(event.marks ?? []).flatMap(([, length, meaning]) => (length ? [] : (meaning as Moment))))
    },
    () => {},
  )
  stop()
  return found
}
const linesRun = (id: string) => outputOf(id).moments.flatMap((each) => (each.type === 'run' ? each.text : []))

beforeAll(async () => {
  lab = createLab({ workers: 1 })
  lab.cluster.boot()
  await lab.cluster.kernel.runFor(20_000)
}, 120_000)
beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
  isRunning = true
  return start()
})
afterEach(async () => {
  await terminals.closeAll()
  vi.useRealTimers()
})

describe('a button’s command', { timeout: 60_000 }, () => {
  test.each([
    ['a watch', 'kubectl get pods -w\r'],
    ['vim', 'vim notes\r'],
    ['another node', 'ssh worker-1\r'],
    ['a half-typed line', 'kubectl delete '],
    ['a here-document', 'cat <<EOF\r'],
    ['a search of the history', '\x12'],
  ])('leaves %s alone, and runs in one other terminal', async (_, keys) => {
    await type(keys)
    const before = outputOf(first).text
    const other = await click('echo on $(hostname)')
    expect(outputOf(other).text).toContain('on controlplane')
    expect(await click('true')).toBe(other)
    expect([outputOf(first).text, terminals.list().length]).toEqual([before, 2])
  })

  test('takes a prompt whose line was erased, but not one whose Enter only took a choice', async () => {
    await type('ls\x15')
    expect(await click('true')).toBe(first)
    for (const keys of ['kubectl con', '\x15kubectl c', '\t', '\t', '\r']) await type(keys, first, 500)
    expect(await click('false')).not.toBe(first)
    expect(linesRun(first)).toEqual(['true'])
  })

  test('waits for a short command, so that quick clicks keep their order and their terminal', async () => {
    await Promise.all([send('sleep 1\necho a'), send('echo b'), pass(2_000)])
    expect([linesRun(first), terminals.list().length]).toEqual([['sleep 1', 'echo a', 'echo b'], 1])
  })

  test('does not slip in between the lines of another', async () => {
    const [, { session }] = await Promise.all([send('true\nsleep 99'), send('echo b'), pass(3_000)])
    expect([linesRun(first), linesRun(session.id)]).toEqual([['true', 'sleep 99'], ['echo b']])
  })

  test('does not join what the user types while it waits', async () => {
    await send('sleep 1')
    const [{ session }] = await Promise.all([send('echo b'), type('echo mine')])
    expect([linesRun(first), linesRun(session.id)]).toEqual([['sleep 1'], ['echo b']])
  })

  test('replaces a line that a button typed, until the user edits it', async () => {
    expect([await click('echo a', { runs: false }), await click('echo b', { runs: false })]).toEqual([first, first])
    await expect(send('echo c', { runs: false, staysInActive: true })).rejects.toThrow('empty prompt')
    await type('x')
    expect(await click('echo d')).not.toBe(first)
    await type('\r')
    expect(linesRun(first)).toEqual(['echo bx'])
  })

  test('has the directory and the exported variables of the busy terminal', async () => {
    const elsewhere = (await terminals.open({ kind: 'node', machine: '' }, 80, 24)).id
    await type('cd /etc; export COLOUR=red\rsleep 99\r')
    const other = await click('echo $COLOUR in $PWD')
    expect(other).not.toBe(elsewhere)
    expect(outputOf(other).text).toContain('red in /etc')
    expect(await click('true')).toBe(other)
  })

  test('of a lesson follows its own ssh, clicked or typed, except for kubectl', async () => {
    await click('ssh worker-1', lesson)
    expect(await click('nano notes', lesson)).toBe(first)
    expect(outputOf(await click('echo on $(hostname)', lesson)).text).toContain('on worker-1')
    const other = await click('kubectl get nodes', lesson)
    expect(outputOf(other).text).toContain('control-plane')
    await type('ssh  worker-1\r', other)
    expect(await click('true', { activeId: other, ...lesson })).not.toBe(other)
    const shown = ['ssh  worker-1']
    expect(await click('true', { activeId: other, lesson: { shown, interrupts: false } })).toBe(other)
  })

  test('has the directory and the variables that the running line has set, but not those of one command', async () => {
    await type('cd /etc; export COLOUR=red; COLOUR=blue SIZE=9 eval sleep 99\r')
    expect(outputOf(await click('echo $COLOUR$SIZE in $PWD')).text).toContain('red in /etc')
  })

  test('keeps an exported variable that the start-up files set otherwise', async () => {
    await type('echo export COLOUR=grey >> ~/.bashrc; export COLOUR=red\rsleep 99\r')
    const other = await click('echo is $COLOUR; bash')
    await type('echo then $COLOUR; rm ~/.bashrc\r', other)
    expect(outputOf(other).text).toMatch(/is red.*then grey/s)
  })

  test.each([
    ['$port', 'port=80', 'echo node01:${port}'],
    ['greet', 'alias greet="echo 80"', 'true && greet'],
    ['greet', 'greet() { echo 80; }', 'greet | cat'],
  ])('runs only in a shell that has %s', async (name, definition, use) => {
    await type(`${definition}\r`)
    await type('half')
    const activeId = await click(`for port in 1; do echo $port greet; done | cat; echo '$port'`)
    await expect(send(use, { activeId })).rejects.toThrow(`needs ${name}`)
    await type('\x15')
    expect(await click(use, { activeId })).toBe(first)
  })

  test('of a lesson waits for the lesson’s last command, and for all its lines', async () => {
    await click('old=7; sleep 5\nsleep 5', lesson)
    await Promise.all([send('echo $old', lesson), pass(9_000)])
    expect([linesRun(first).at(-1), terminals.list().length]).toEqual(['echo $old', 1])
  })

  test.each([
    ['is stopped', () => type('\x03')],
    ['gets keys', () => type('echo mine')],
    ['does not end', () => pass(waitMs)],
  ])('of a lesson is refused if the command before it %s', async (_, then) => {
    await click('sleep 999', lesson)
    await Promise.all([expect(send('echo b', lesson)).rejects.toThrow('previous command'), pass(500).then(then)])
    expect([linesRun(first), terminals.list().length]).toEqual([['sleep 999'], 1])
  })

  test.each(['kubectl get pods -w', 'watch date', 'tail -f /etc/hosts'])('of a lesson passes its %s', async (line) => {
    await click(line, lesson)
    expect(await click('true', lesson)).not.toBe(first)
  })

  test('of a lesson stays on the node of its page’s ssh after it has changed tabs', async () => {
    const page = { lesson: { shown: ['ssh worker-1'], interrupts: false } }
    await click('ssh worker-1', page)
    await click('nano notes', page)
    let activeId = first
    for (const text of ['true', 'echo one $(hostname)', 'kubectl version', 'echo two $(hostname)'])
      activeId = await click(text, { activeId, ...page })
    expect(outputOf(activeId).text).toMatch(/one worker-1.*two worker-1/s)
    expect(outputOf(await click('echo on $(hostname)', { activeId, ...lesson })).text).toContain('on controlplane')
  })

  test('of a lesson goes on in the container that it has entered', async () => {
    await type('kubectl run box --image=busybox -- sleep 999\r', first, 20_000)
    await click('kubectl exec -it box -- sh', lesson)
    expect(await click('true')).not.toBe(first)
    for (const text of ['echo in $(hostname)', 'true\nexit', 'echo on $(hostname)'])
      expect(await click(text, lesson)).toBe(first)
    expect(outputOf(first).text).toMatch(/in box.*on controlplane/s)
    for (const text of ['kubectl exec -it box -- sh', 'sleep 8']) await click(text, lesson)
    await Promise.all([send('echo still $(hostname)', lesson), pass(6_000)])
    expect(outputOf(first).text).toContain('still box')
  })

  test('interrupts the lesson’s watch, but not the user’s', async () => {
    const interrupting = { lesson: { shown: [], interrupts: true } }
    await click('kubectl get nodes -w', lesson)
    expect(await click('echo a', interrupting)).toBe(first)
    await type('kubectl get pods -w\r')
    expect(await click('echo b', interrupting)).not.toBe(first)
    expect(outputOf(first).moments.filter(({ type }) => type === 'end')).toHaveLength(2)
  })

  test('waits for a lab that starts, and is not kept for a node that is down', async () => {
    await terminals.closeAll()
    isRunning = false
    await start()
    const entered = send('echo a')
    await pass(5_000)
    isRunning = true
    await Promise.all([entered, pass(1_000)])
    expect(linesRun(first)).toEqual(['echo a'])
    await expect(send('echo b', { machine: 'gone' })).rejects.toThrow('could log in to gone')
    expect(terminals.list()).toHaveLength(1)
  })

  test('says so if no terminal is free and none can be opened', async () => {
    await type('x')
    for (let count = 1; count < sessionsMax; count++) await terminals.open({ kind: 'node', machine: 'gone' }, 80, 24)
    await expect(send('true')).rejects.toThrow('close one first')
  })

  test('is refused if it is no text, or would run without its Enter', async () => {
    await expect(send('a\rb', { runs: false })).rejects.toThrow('control characters')
    await expect(send(5 as never)).rejects.toThrow('is text')
  })

  test('finds a prompt in an exam, whose shell sends no marks', async () => {
    await terminals.closeAll()
    await start({ jumpHost: true })
    expect(await click('sleep 99')).toBe(first)
    expect(outputOf(await click('echo $((6*7))')).text).toContain('42')
    expect(outputOf(first)).toEqual({ text: expect.not.stringContaining('echo'), moments: [] })
  })
})

test('each prompt tells the namespace and the context of its own shell', { timeout: 60_000 }, async () => {
  async function after(line: string): Promise<ShellKubeconfig | undefined> {
    await type(`${line}\r`, first, 1_000)
    return outputOf(first).moments.findLast((moment) => moment.type === 'prompt')?.kubeconfig
  }
  const admin = 'kubernetes-admin@kubernetes'
  const atFirst = { contexts: [admin], current: { context: admin, namespace: 'default' } }
  expect(await after('cp ~/.kube/config /tmp/own; export KUBECONFIG=/tmp/own')).toMatchObject(atFirst)
  expect((await after('kubectl config set-context --current --namespace=shop'))?.current?.namespace).toBe('shop')
  expect(await after('kubectl config set-context dev --namespace=a; kubectl config use-context dev')).toMatchObject({
    contexts: ['dev', admin],
    current: { context: 'dev', namespace: 'a' },
  })
  expect((await after("sed -i 's/namespace: a/namespace: b/' /tmp/own"))?.current?.namespace).toBe('b')
  expect(await after('ssh worker-1')).toBeUndefined()
  expect((await after('exit'))?.current?.namespace).toBe('b')
  expect(await after('kubectl config unset current-context')).not.toHaveProperty('current')
  for (const line of ["echo '[' >> /tmp/own", 'export KUBECONFIG=/dev/zero', 'export KUBECONFIG=/etc'])
    expect(await after(line)).toBeUndefined()
  expect(await after('export -n KUBECONFIG')).toMatchObject(atFirst)
})
