import { existsSync, mkdtempSync, readdirSync, readlinkSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, expect, test, vi } from 'vitest'
import { has } from '../../../test/support/host.ts'
import { Terminals } from './terminals.ts'

const workspace = mkdtempSync(join(tmpdir(), 'orrery-terminals-'))
const product = join(import.meta.dirname, '../../..')
const place = { product, workspace, kubeconfig: join(workspace, 'k'), labName: 'a', environment: { HOME: workspace } }
const terminals = new Terminals(
  () => place,
  () => undefined,
)
afterEach(async () => {
  vi.unstubAllEnvs()
  await terminals.closeAll()
})
afterAll(() => rmSync(workspace, { recursive: true }))

test.each([undefined, {}, { kind: 'Node' }, { kind: 'node' }, { kind: 'container' }])('refuses %j', async (target) => {
  await expect(terminals.open(target as never, 80, 24)).rejects.toMatchObject({ code: 'invalid' })
})

test('a change of lab closes host shells only, even one that is still starting', async () => {
  const login = await terminals.open({ kind: 'node', machine: '' }, 80, 24)
  await Promise.all([terminals.open({ kind: 'shell' }, 80, 24), terminals.closeHostShells()])
  expect(terminals.list()).toEqual([login])
})

async function openBash(owner: Terminals, command: string) {
  vi.stubEnv('SHELL', '/bin/bash')
  const { id } = await owner.open({ kind: 'shell' }, 80, 24)
  let text = ''
  owner.listen(
    id,
    (event) => (text += event.type === 'data' ? event.data : ''),
    () => {},
  )
  owner.write(id, `${command}\r`)
  return { id, text: () => text, shows: (part: string) => expect.poll(() => text, { timeout: 20_000 }).toContain(part) }
}

test.runIf(has('posix'))(
  "a change of lab keeps a shell that runs a program, and says so when the program's screen closes",
  async () => {
    const lesson = new Terminals(
      () => place,
      () => undefined,
      { idPrefix: 'lesson' },
    )
    const editor = String.raw`sh -c 'printf "\033[?1049hopen$((6*7))"; read line; printf "\033[?1049l"'`
    const { id, text, shows } = await openBash(lesson, editor)
    await shows('open42')
    await lesson.closeHostShells(terminals)
    await lesson.closeAll()
    expect(await terminals.hostPrograms(id)).toEqual(['sh'])
    expect(text()).not.toContain('was closed')
    terminals.write(id, '\r')
    await shows('To use the current lab, open a new tab')
    terminals.write(id, 'exit\r')
    await expect.poll(() => terminals.list(), { timeout: 20_000 }).toEqual([])
  },
)

test.runIf(has('posix', 'stty', 'od'))('binary input reaches a program byte for byte', async () => {
  const { id, shows } = await openBash(terminals, 'stty raw; echo raw$((6*7)); od -An -N3 -tx1')
  await shows('raw42')
  terminals.writeBinary(id, 'M\xc8\xff')
  await shows('4d c8 ff')
})

test.runIf(has('posix', 'stty', 'tee', 'wc'))(
  'a paste larger than the pty’s buffers arrives whole in a program that prints what it reads',
  async () => {
    const { id, shows } = await openBash(terminals, 'stty -echo; echo ready$((6*7)); tee /dev/tty | wc -c')
    await shows('ready42')
    terminals.write(id, `${'x'.repeat(63)}\r`.repeat(4096))
    terminals.write(id, '\x04')
    await shows(String(64 * 4096))
  },
)

test.runIf(has('posix', 'stty', 'sleep'))(
  'a paste that no program reads blocks neither another tab nor closing',
  async () => {
    const { id, shows } = await openBash(terminals, 'stty raw -echo; echo ready$((6*7)); sleep 600')
    await shows('ready42')
    terminals.write(id, 'x'.repeat(1 << 20))
    await (await openBash(terminals, 'echo other$((6*7))')).shows('other42')
    await terminals.closeAll()
    expect(terminals.list()).toEqual([])
  },
)

test.runIf(has('posix'))('closing waits for a shell that ignores the hang-up', async () => {
  vi.stubEnv('SHELL', '/bin/bash')
  const { id, hostPid } = await terminals.open({ kind: 'shell' }, 80, 24)
  let text = ''
  terminals.listen(
    id,
    (event) => (text += event.type === 'data' ? event.data : ''),
    () => {},
  )
  terminals.write(id, "trap '' HUP; echo ready$((6*7))\r")
  await expect.poll(() => text, { timeout: 20_000 }).toContain('ready42')
  await terminals.closeAll()
  expect(() => process.kill(hostPid!, 0)).toThrow('ESRCH')
})

test.runIf(has('linux', 'sleep')).each(['/bin/bash', '/bin/zsh'].filter(existsSync))(
  "%s does not inherit another tab's terminal",
  async (shell) => {
    vi.stubEnv('SHELL', shell)
    await terminals.open({ kind: 'shell' }, 80, 24)
    writeFileSync(join(workspace, '.zshrc'), '')
    const { id, hostPid } = await terminals.open({ kind: 'shell' }, 80, 24)
    terminals.write(id, 'exec sleep 600\r')
    await expect.poll(() => readlinkSync(`/proc/${hostPid}/exe`), { timeout: 20_000 }).toMatch(/sleep$/)
    await expect.poll(() => readdirSync(`/proc/${hostPid}/fd`), { timeout: 20_000 }).toEqual(['0', '1', '2'])
  },
)

test.runIf(has('posix'))('a shell that a signal ends exits with 128 plus its number', async () => {
  const { id } = await openBash(terminals, 'kill -KILL $$')
  const exit = await new Promise((resolve) =>
    terminals.listen(
      id,
      (event) => event.type === 'exit' && resolve(event),
      () => {},
    ),
  )
  expect(exit).toMatchObject({ exitCode: 137 })
})
