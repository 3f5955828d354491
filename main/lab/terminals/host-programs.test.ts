import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, describe, expect, test, vi } from 'vitest'
import { has } from '../../../test/support/host.ts'
import { parseWindowsProcesses, processTable } from '../host/process-table.ts'
import { programsOfShell } from './host-programs.ts'
import { Terminals } from './terminals.ts'

const workspace = mkdtempSync(join(tmpdir(), 'orrery-host-programs-'))
const product = join(import.meta.dirname, '../../..')
const place = { product, workspace, kubeconfig: join(workspace, 'k'), labName: 'a', environment: { HOME: workspace } }
const terminals = new Terminals(
  () => place,
  () => undefined,
)
const soon = { timeout: 30_000 }
afterEach(async () => {
  vi.unstubAllEnvs()
  await terminals.closeAll()
})
afterAll(() => rmSync(workspace, { recursive: true }))

async function openShell(shell: string) {
  vi.stubEnv('SHELL', shell)
  const { id, hostPid } = await terminals.open({ kind: 'shell' }, 80, 24)
  let text = ''
  terminals.listen(
    id,
    (event) => {
      if (event.type !== 'data') return
      text += event.data
      // fish waits for the terminal's attributes.
      if (/\[0?c/.test(event.data)) terminals.write(id, '\x1b[?1;2c')
    },
    () => {},
  )
  await expect.poll(() => text, soon).toContain('[this computer]')
  return { pid: hostPid!, type: (keys: string) => terminals.write(id, keys) }
}

const programs = () => expect.poll(async () => (await terminals.hostPrograms()).sort(), soon)

describe.runIf(has('posix', 'ps', 'sleep', 'tail', 'cat', 'sort'))('in a real shell', { timeout: 120_000 }, () => {
  writeFileSync(join(workspace, '.zshrc'), '')

  test.each(['/bin/bash', '/bin/zsh', '/usr/bin/fish'].filter(existsSync))('%s: jobs in every state', async (shell) => {
    const { pid, type } = await openShell(shell)
    await programs().toEqual([])
    type('sleep 600 &\r')
    await programs().toEqual(['sleep'])
    type('tail -f /dev/null\r')
    await programs().toEqual(['sleep', 'tail'])
    type('\x1acat | sort\r')
    await programs().toEqual(['cat', 'sleep', 'sort', 'tail'])
    // As macOS lists them.
    expect(programsOfShell(pid, await processTable('darwin')).sort()).toEqual(['cat', 'sleep', 'sort', 'tail'])
  })

  test("a prompt's helper does not count, and a program that replaced the shell does", async () => {
    writeFileSync(join(workspace, '.bashrc'), 'exec 7> >(exec cat)\n')
    const { pid, type } = await openShell('/bin/bash')
    const children = async () => (await processTable()).filter(({ parent }) => parent === pid).map(({ name }) => name)
    await expect.poll(children, soon).toEqual(['cat'])
    type(' ')
    expect(await terminals.hostPrograms()).toEqual([])
    type('exec sleep 600\r')
    await programs().toEqual(['sleep'])
  })

  test("a start-up file's program does not keep a shell that nobody has used", async () => {
    writeFileSync(join(workspace, '.bashrc'), 'exec sleep 600\n')
    vi.stubEnv('SHELL', '/bin/bash')
    const { hostPid } = await terminals.open({ kind: 'shell' }, 80, 24)
    await expect.poll(async () => programsOfShell(hostPid!, await processTable()), soon).toEqual(['sleep'])
    await terminals.closeHostShells()
    expect(terminals.list()).toEqual([])
  })
})

test('on Windows, the console host and the children of an earlier process with the same ID do not count', () => {
  const rows = [
    [5, 10, 'explorer.exe', null],
    [10, 1, 'pwsh.exe', 'pwsh.exe -NoLogo'],
    [11, 10, 'conhost.exe', null],
    [12, 10, 'vim.exe', 'vim a'],
    [13, 10, 'cmd.exe', 'cmd /c kubectl.cmd get pods -w'],
    [14, 13, 'Orrery.exe', '"C:\\Orrery.exe" "C:\\My Apps\\out\\main\\orrery.cjs" kubectl get pods -w'],
  ].map(([ProcessId, ParentProcessId, Name, CommandLine]) => ({ ProcessId, ParentProcessId, Name, CommandLine }))
  const listed = (count: number) => parseWindowsProcesses(`\ufeff${JSON.stringify(rows.slice(0, count))}\r\n`)
  expect(programsOfShell(10, listed(3))).toEqual([])
  expect(programsOfShell(10, listed(6))).toEqual(['vim', 'kubectl'])
})
