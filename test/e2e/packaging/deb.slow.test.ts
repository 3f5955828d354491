import { execFileSync, spawn, type ChildProcessWithoutNullStreams } from 'node:child_process'
import { once } from 'node:events'
import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { plan } from '../../../main/lab/self-test/plan.ts'
import manifest from '../../../package.json'
import { connectBridge } from '../support/bridge-client.ts'
import { runInSequence } from '../../support/sequence.ts'
import { hasDesktop, launchApp, type DesktopApp } from '../support/desktop-app.ts'
import { electronCommand } from '../support/electron-process.ts'
import { root, run, type ReadyLine } from '../support/lab-process.ts'
import { packageApp } from './package-app.ts'

const nobody = 65534
const desktopEntry = '/usr/share/applications/orrery-desktop.desktop'
const installedFiles = [
  '/opt/Orrery',
  '/usr/bin/orrery',
  '/usr/bin/orrery-desktop',
  desktopEntry,
  '/usr/share/mime/application/x-orrery-lab.xml',
  '/usr/share/mime/application/x-orrery-lesson.xml',
]
/** The lab "kept", with one worker, a Deployment and a ConfigMap. Its keys are throwaway ones. */
const labOfRelease = join(root, 'test/e2e/fixtures/lab-of-0.6.0.tar.gz')

/**
 * Keeps a mount namespace open in which the system's folders are overlays, so that dpkg changes nothing on the machine.
 */
const scratchRoot = `for name in etc opt usr var; do
  mkdir "$0/$name" "$0/$name.work"
  mount -t overlay overlay -o "lowerdir=/$name,upperdir=$0/$name,workdir=$0/$name.work" "/$name"
done 2>&1
echo ready; exec cat`

describe.runIf(hasDesktop && process.getuid?.() === 0 && fs.existsSync('/etc/debian_version'))('the deb', () => {
  let folder: string, home: string, deb: string
  let holder: ChildProcessWithoutNullStreams
  const enter = (): string[] => [`--target=${holder.pid}`, '--mount']

  async function asRoot(...command: string[]): Promise<string> {
    const { code, stdout, stderr } = await run('nsenter', [...enter(), ...command], { LC_ALL: 'C' })
    expect(code, stdout + stderr).toBe(0)
    return stdout
  }
  /** The command line that runs a program as a user who is not root, with none of the test's search path. */
  const asUser = (...command: string[]): string[] => [
    ...['nsenter', ...enter(), 'setpriv', `--reuid=${nobody}`, `--regid=${nobody}`, '--clear-groups'],
    ...['env', `--chdir=${home}`, '-u', 'XDG_CACHE_HOME', '-u', 'ORRERY_HOME', 'PATH=/usr/bin:/bin', `HOME=${home}`],
    ...['SHELL=/bin/bash', ...command],
  ]
  const runAsUser = (...command: string[]) => run('env', ['-u', 'DISPLAY', ...asUser(...command)])
  const existing = (): Promise<string> => asRoot('sh', '-c', 'ls -d "$@" 2>/dev/null; true', '-', ...installedFiles)

  runInSequence()

  beforeAll(async () => {
    folder = fs.mkdtempSync(join(tmpdir(), 'orrery-deb-'))
    fs.chmodSync(folder, 0o755)
    fs.mkdirSync((home = join(folder, 'home')))
    fs.mkdirSync(join(home, '.orrery/labs'), { recursive: true })
    execFileSync('tar', ['-xzf', labOfRelease, '-C', join(home, '.orrery/labs')])
    execFileSync('chown', ['-R', `${nobody}:${nobody}`, home])
    await packageApp('deb', folder)
    deb = join(
      folder,
      fs.readdirSync(folder).find((name) => name.endsWith('.deb'))!,
    )
    holder = spawn('unshare', ['--mount', '--propagation=private', 'sh', '-ec', scratchRoot, folder])
    const [first] = (await Promise.race([once(holder.stdout, 'data'), once(holder.stderr, 'data')])) as [Buffer]
    if (String(first) !== 'ready\n') throw new Error(`no scratch root: ${String(first)}`)
  }, 240_000)
  afterAll(async () => {
    if (holder?.kill()) await once(holder, 'exit')
    fs.rmSync(folder, { recursive: true, force: true })
  })

  test('installs, and depends on the libraries that a minimal system lacks', async () => {
    await asRoot('dpkg', '--install', deb)
    expect(await existing()).toBe(`${installedFiles.join('\n')}\n`)
    await asRoot('desktop-file-validate', desktopEntry)
    const depends = (await asRoot('dpkg-deb', '--field', deb, 'Depends')).trim().split(', ')
    expect(depends).toEqual(expect.arrayContaining(['libgbm1', 'libasound2t64 | libasound2', 'libnss3']))
  })

  test('opens its own file types, and claims no other', async () => {
    const entry = await asRoot('cat', desktopEntry)
    expect(entry).toContain('\nExec=/opt/Orrery/orrery-desktop %U\n')
    expect(entry).toContain(
      '\nMimeType=application/x-orrery-lab;application/x-orrery-replay;application/x-orrery-lesson;\n',
    )
    for (const [name, type] of [
      ['a.orrery', 'application/x-orrery-lab'],
      ['a.orrery-replay', 'application/x-orrery-replay'],
      ['a.orrery-lesson', 'application/x-orrery-lesson'],
    ] as const) {
      // The content is a gzip file's, and the name has to win.
      fs.copyFileSync(labOfRelease, join(home, name))
      expect((await runAsUser('gio', 'info', '-a', 'standard::content-type', name)).stdout).toContain(`: ${type}\n`)
      expect((await runAsUser('gio', 'mime', type)).stdout).toMatch(/^Default .*: orrery-desktop.desktop\n/)
    }
  })

  test.each(['orrery', 'orrery-desktop'])('%s runs subcommands without a display', async (command) => {
    expect(await runAsUser(command, '--version')).toMatchObject({ code: 0, stdout: `orrery ${manifest.version}\n` })
    expect(await runAsUser(command, 'lab', 'list')).toMatchObject({ code: 0, stdout: expect.stringContaining('kept') })
    expect(await runAsUser(command, 'rehearse', 'none.yaml')).toMatchObject({ code: 3 })
  })

  test('without a display, the self-test runs as the command', { timeout: 600_000 }, async () => {
    const { code, stdout } = await runAsUser('orrery-desktop', '--self-test')
    expect(stdout).toContain(`All ${plan.length} checks passed`)
    expect(stdout).not.toContain('(desktop app)')
    expect(code).toBe(0)
  })

  describe('the app, for a user who is not root', () => {
    let app: DesktopApp
    beforeAll(async () => {
      const switches = electronCommand().filter((word) => word === '--disable-gpu')
      app = await launchApp(['--lab', 'kept'], { home, command: asUser('orrery-desktop', ...switches) })
    })
    afterAll(() => app?.stop())

    test('opens a lab of 0.6.0', async () => {
      await app.page.getByText('2/2').first().waitFor()
      await app.page.locator('.xterm', { hasText: 'root@controlplane' }).click()
      await app.type('kubectl rollout status deploy/web && kubectl get cm note -o jsonpath={.data.text}\n')
      const screen = () => app.page.locator('.xterm').first().innerText()
      await expect.poll(screen, { timeout: 60_000 }).toMatch(/successfully rolled out\s+written-by-0.6.0/)
    })

    test('runs its page in the sandbox', async () => {
      const session = await app.page.context().browser()!.newBrowserCDPSession()
      const { processInfo } = await session.send('SystemInfo.getProcessInfo')
      const { id } = processInfo.find(({ type }) => type === 'renderer')!
      expect(fs.readFileSync(`/proc/${id}/status`, 'utf8')).toMatch(
        new RegExp(`^Uid:\t${nobody}\t[^]*^Seccomp:\t2`, 'm'),
      )
      for (const kind of ['pid', 'net'])
        expect(fs.readlinkSync(`/proc/${id}/ns/${kind}`)).not.toBe(fs.readlinkSync(`/proc/self/ns/${kind}`))
    })

    test('passes its self-test', { timeout: 600_000 }, async () => {
      const { code, stdout } = await app.runAgain(['--self-test'])
      expect(stdout).toMatch(new RegExp(String.raw`self-test \(desktop app\)[^]*All ${plan.length} checks passed`))
      expect(code).toBe(0)
    })
  })

  test('the command runs a lab and its host tab for a user who is not root', async () => {
    const lab = spawn('env', ['-u', 'DISPLAY', ...asUser('orrery', 'serve', '--no-open')])
    const exited = once(lab, 'exit')
    onTestFinished(async () => void (lab.kill(), await exited))
    let output = ''
    for (const stream of [lab.stdout, lab.stderr]) stream.on('data', (chunk: Buffer) => (output += chunk.toString()))
    await expect.poll(() => output, { timeout: 60_000 }).toMatch(/"ready":true.*\n/)
    const { window, kubeconfig } = JSON.parse(/^\{.*/m.exec(output)![0]) as ReadyLine
    expect(fs.statSync(kubeconfig).uid).toBe(nobody)
    expect(await (await fetch(window!)).text()).toContain('<script type="module"')

    const bridge = await connectBridge(window!)
    const { id } = await bridge.call('terminal.open', { target: { kind: 'shell' }, columns: 120, rows: 30 })
    let screen = ''
    bridge.listen('terminal.output', { id }, (event) => (screen += event.type === 'data' ? event.data : ''))
    // jq is one of the packages that are installed beside the bundle.
    const data = `orrery lab list; kubectl get nodes -o name; ssh worker-1 'jq -n "6000 + 543"'\r`
    await bridge.call('terminal.write', { id, data })
    await expect.poll(() => screen, { timeout: 60_000 }).toMatch(/kept[^]*node\/worker-3[^]*6543/)
    lab.kill()
    expect(await exited).toEqual([0, null])
  })

  test("uninstalls completely, and keeps the user's lab", async () => {
    await asRoot('dpkg', '--remove', 'orrery')
    expect(await existing()).toBe('')
    expect(fs.existsSync(join(home, '.orrery/labs/standard/lab.json'))).toBe(true)
  })
})
