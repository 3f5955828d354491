import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, chownSync, existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { connectBridge } from '../support/bridge-client.ts'
import { run, type ReadyLine } from '../support/lab-process.ts'
import { packageApp } from './package-app.ts'

const nobody = 65534
const installedFiles = ['/opt/Orrery', '/usr/bin/orrery-desktop', '/usr/share/applications/orrery-desktop.desktop']

/**
 * Keeps a mount namespace open in which the system's folders are overlays, so that dpkg changes nothing on the machine.
 */
const scratchRoot = `for name in etc opt usr var; do
  mkdir "$0/$name" "$0/$name.work"
  mount -t overlay overlay -o "lowerdir=/$name,upperdir=$0/$name,workdir=$0/$name.work" "/$name"
done 2>&1
echo ready; exec cat`

describe.runIf(process.getuid?.() === 0 && existsSync('/etc/debian_version'))('the deb', () => {
  let folder: string, home: string, deb: string
  let holder: ChildProcessWithoutNullStreams
  const enter = (): string[] => [`--target=${holder.pid}`, '--mount']

  async function asRoot(...command: string[]): Promise<string> {
    const { code, stdout, stderr } = await run('nsenter', [...enter(), ...command], { LC_ALL: 'C' })
    expect(code, stdout + stderr).toBe(0)
    return stdout
  }
  const existing = (): Promise<string> => asRoot('sh', '-c', 'ls -d "$@" 2>/dev/null; true', '-', ...installedFiles)

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'orrery-deb-'))
    chmodSync(folder, 0o755)
    mkdirSync((home = join(folder, 'home')))
    chownSync(home, nobody, nobody)
    await packageApp('deb', folder)
    deb = join(
      folder,
      readdirSync(folder).find((name) => name.endsWith('.deb'))!,
    )
    holder = spawn('unshare', ['--mount', '--propagation=private', 'sh', '-ec', scratchRoot, folder])
    const [first] = (await Promise.race([once(holder.stdout, 'data'), once(holder.stderr, 'data')])) as [Buffer]
    if (String(first) !== 'ready\n') throw new Error(`no scratch root: ${String(first)}`)
  }, 240_000)
  afterAll(async () => {
    if (holder?.kill()) await once(holder, 'exit')
    rmSync(folder, { recursive: true, force: true })
  })

  test('installs, and depends on the libraries that a minimal system lacks', async () => {
    await asRoot('dpkg', '--install', deb)
    expect(await existing()).toBe(`${installedFiles.join('\n')}\n`)
    await asRoot('desktop-file-validate', installedFiles[2]!)
    const depends = (await asRoot('dpkg-deb', '--field', deb, 'Depends')).trim().split(', ')
    expect(depends).toEqual(expect.arrayContaining(['libgbm1', 'libasound2t64 | libasound2', 'libnss3']))
  })

  test('runs a lab and its host tab for a user who is not root', async () => {
    const user = ['setpriv', `--reuid=${nobody}`, `--regid=${nobody}`, '--clear-groups']
    const serve = ['orrery-desktop', '/opt/Orrery/resources/app/out/main/orrery.cjs', 'serve', '--no-open']
    const lab = spawn('nsenter', [...enter(), ...user, ...serve], {
      env: { PATH: '/usr/bin:/bin', HOME: home, SHELL: '/bin/bash' },
    })
    const exited = once(lab, 'exit')
    onTestFinished(async () => void (lab.kill(), await exited))
    let output = ''
    for (const stream of [lab.stdout, lab.stderr]) stream.on('data', (chunk: Buffer) => (output += chunk.toString()))
    await expect.poll(() => output, { timeout: 60_000 }).toMatch(/"ready":true.*\n/)
    const { window, kubeconfig } = JSON.parse(/^\{.*/m.exec(output)![0]) as ReadyLine
    expect(statSync(kubeconfig).uid).toBe(nobody)
    expect(await (await fetch(window!)).text()).toContain('<script type="module"')

    const bridge = await connectBridge(window!)
    const { id } = await bridge.call('terminal.open', { target: { kind: 'shell' }, columns: 120, rows: 30 })
    let screen = ''
    bridge.listen('terminal.output', { id }, (event) => (screen += event.type === 'data' ? event.data : ''))
    // jq is one of the packages that are installed beside the bundle.
    const data = `kubectl get nodes -o name; ssh worker-1 'jq -n "6000 + 543"'\r`
    await bridge.call('terminal.write', { id, data })
    await expect.poll(() => screen, { timeout: 60_000 }).toMatch(/node\/worker-3[^]*6543/)
    lab.kill()
    expect(await exited).toEqual([0, null])
  })

  test("uninstalls completely, and keeps the user's lab", async () => {
    await asRoot('dpkg', '--remove', 'orrery')
    expect(await existing()).toBe('')
    expect(existsSync(join(home, '.orrery/labs/standard/lab.json'))).toBe(true)
  })
})
