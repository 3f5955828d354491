import { copyFileSync, existsSync, readdirSync, rmSync } from 'node:fs'
import { stripVTControlCharacters } from 'node:util'
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { parse } from 'yaml'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { runInSequence } from '../../support/sequence.ts'
import { connectBridge } from '../support/bridge-client.ts'
import type { ReadyLine } from '../support/lab-process.ts'
import { execCredential, issue, kubeconfigOf, mockApiServer, pluginUser } from '../support/mock-cluster.ts'
import { bundle, executable, hasWine, product, programsFolder, userFolder, Wine } from './wine.ts'
import type { RunOptions, WindowsProcess } from './wine.ts'

const pollOptions = { timeout: 90_000, interval: 100 }
const labFolder = `${userFolder}\\.orrery\\labs\\standard`
const workspace = `${labFolder}\\workspace`
const project = `${userFolder}\\my project`
const configMap = (name: string): string => `apiVersion: v1\r\nkind: ConfigMap\r\nmetadata: {name: ${name}}\r\n`

describe.runIf(hasWine)('Node for Windows, under Wine', { timeout: 180_000 }, () => {
  let wine: Wine
  let lab: WindowsProcess
  let facts: ReadyLine
  let bridge: Bridge

  async function serve(): Promise<void> {
    lab = wine.start([executable, bundle, 'serve', '--spec', 'single', '--no-open'])
    await vi.waitFor(() => expect(lab.stdout() + lab.stderr()).toMatch(/"ready":true.*\n/), pollOptions)
    facts = JSON.parse(/^\{.*/m.exec(lab.stdout())![0]) as ReadyLine
    bridge = await connectBridge(facts.window!)
  }

  async function succeeds(args: readonly string[], options?: RunOptions): Promise<string> {
    const { code, stdout, stderr } = await wine.orrery(args, options)
    expect(code, `${args.join(' ')}: ${stderr}`).toBe(0)
    return stdout
  }

  const kubectl = (...args: string[]): Promise<string> => succeeds(['kubectl', ...args], { cwd: project })
  const onNode = (line: string): Promise<string> => succeeds(['ssh', 'controlplane', line])

  /** Starts a program that stays in `cwd`, and keeps `file` open without sharing it, as Office programs do. */
  async function occupy(cwd: string, file = ''): Promise<() => Promise<unknown>> {
    const exclusiveLock = 0x10000000
    const script = `if (process.argv[1]) fs.openSync(process.argv[1], ${exclusiveLock})
      console.log('holding'); setInterval(() => {}, 1000)`
    const { child, exited, stdout } = wine.start([executable, '-e', script, file], { cwd })
    const release = (): Promise<unknown> => (child.kill('SIGKILL'), exited)
    onTestFinished(async () => void (await release()))
    await expect.poll(stdout, pollOptions).toContain('holding')
    return release
  }

  runInSequence()

  beforeAll(async () => {
    wine = new Wine()
    await wine.install()
    wine.write(`${project}\\conf\\a.txt`, 'one')
    wine.write(`${project}\\conf\\b.txt`, 'two')
    await serve()
    await kubectl('run', 'web', '--image=busybox', '--', 'sleep', '1d')
  }, 300_000)
  afterAll(() => wine?.remove())

  test('a lab starts from a path with a space and an accent, and serves its window', async () => {
    expect(facts.kubeconfig).toBe(`${labFolder}\\kubeconfig`)
    expect(await kubectl('get', 'nodes', '--no-headers')).toMatch(/^controlplane +Ready/)
    expect(await (await fetch(facts.window!)).text()).toContain('<script type="module"')
  })

  describe('kubectl', () => {
    test('--from-file takes folders and files in every form', async () => {
      wine.write('D:\\other drive\\c.txt', 'three')
      wine.write(`${project}\\d.txt`, 'four')
      wine.write(`${project}\\e.txt`, 'five')
      const sources = ['.\\conf\\', 'D:\\other drive\\c.txt', '.\\d.txt', `${project.replaceAll('\\', '/')}/e.txt`]
      const flags = sources.map((source) => `--from-file=${source}`)
      expect(parse(await kubectl('create', 'configmap', 'files', ...flags, '-o', 'yaml'))).toMatchObject({
        data: { 'a.txt': 'one', 'b.txt': 'two', 'c.txt': 'three', 'd.txt': 'four', 'e.txt': 'five' },
      })
    })

    test('Kustomize and -f follow relative, absolute and rooted paths', async () => {
      wine.write(`${project}\\base\\map.yaml`, configMap('map'))
      wine.write(`${project}\\base\\kustomization.yaml`, 'resources: [map.yaml]\r\n')
      wine.write(`${project}\\kustomization.yaml`, 'resources: [./base]\r\nnamePrefix: top-\r\n')
      wine.write('D:\\manifests\\inner\\map.yaml', configMap('deep'))
      for (const path of ['.', 'base\\..\\', project, project.slice(2)])
        expect(await kubectl('kustomize', path), path).toContain('name: top-map')
      expect(await kubectl('apply', '-k', '.\\base')).toBe('configmap/map created\n')
      expect(await kubectl('apply', '-R', '-f', 'D:\\manifests')).toBe('configmap/deep created\n')
    })

    test('cp copies both ways, and skips a name that Windows forbids', async () => {
      await kubectl('wait', '--for=condition=Ready', 'pod/web', '--timeout=90s')
      await kubectl('cp', `${project.slice(2)}\\conf`, 'web:/tmp')
      await kubectl('exec', 'web', '--', 'touch', '/tmp/conf/a.txt:stream')
      const { stderr } = await wine.orrery(['kubectl', 'cp', 'web:/tmp/conf', '.\\back'], { cwd: project })
      expect(stderr).toContain('has a name that Windows does not allow')
      expect(readdirSync(wine.hostPath(`${project}\\back`))).toEqual(['a.txt', 'b.txt'])
      expect(wine.read(`${project}\\back\\a.txt`)).toBe('one')
    })

    test('.exe and .cmd plugins are listed and run', async () => {
      copyFileSync(wine.hostPath(executable), wine.hostPath(`${programsFolder}\\kubectl-node.exe`))
      wine.write(`${programsFolder}\\kubectl-hello.cmd`, '@echo hello %~1\r\n@exit /b 3\r\n')
      expect(await kubectl('plugin', 'list', '--name-only')).toContain('kubectl-hello.cmd\nkubectl-node.exe\n')
      expect(await kubectl('node', '-p', '"a b" + "&c"')).toBe('a b&c\n')
      expect(await wine.orrery(['kubectl', 'hello', 'world'])).toMatchObject({ code: 3, stdout: 'hello world\r\n' })
    })

    test('diff runs a .cmd from the PATH, never from the working folder', async () => {
      wine.write(`${programsFolder}\\compare.cmd`, '@echo from the PATH\r\n@exit /b 1\r\n')
      wine.write(`${project}\\compare.cmd`, '@echo from the working folder\r\n')
      wine.write(`${project}\\new.yaml`, configMap('new'))
      const options = { cwd: project, env: { KUBECTL_EXTERNAL_DIFF: 'compare' } }
      const outcome = await wine.orrery(['kubectl', 'diff', '-f', 'new.yaml'], options)
      expect(outcome).toMatchObject({ code: 1, stdout: 'from the PATH\r\n' })
    })
  })

  test('the workspace is shared with the node', async () => {
    wine.write(`${workspace}\\app\\nötes.txt`, 'from Windows')
    const line = 'cd ~/workspace; cat app/nötes.txt; echo from the node > app/x; mv app/x app/reply; ls nginx-pod.yaml'
    expect(await onNode(line)).toBe('from Windowsnginx-pod.yaml\n')
    expect(wine.read(`${workspace}\\app\\reply`)).toBe('from the node\n')
  })

  describe('checkpoints', () => {
    const notes = `${workspace}\\app\\nötes.txt`
    const restore = ['lab', 'restore', 'standard', 'first']

    beforeAll(async () => {
      wine.write(notes, 'saved')
      await succeeds(['lab', 'save', 'standard', 'first'])
    })

    test('a restore works while shells are in the workspace', async () => {
      wine.write(notes, 'changed')
      wine.write(`${workspace}\\later\\file`, 'added')
      await kubectl('create', 'namespace', 'later')
      await Promise.all([occupy(`${workspace}\\app`), occupy(`${workspace}\\later`)])
      await succeeds(restore)
      expect(wine.read(notes)).toBe('saved')
      expect(readdirSync(wine.hostPath(`${workspace}\\later`))).toEqual([])
      const entry = wine.read(`${labFolder}\\last-restore`)
      const undone = `${userFolder}\\.orrery\\trash\\${entry}\\content\\workspace`
      expect([wine.read(`${undone}\\app\\nötes.txt`), wine.read(`${undone}\\later\\file`)]).toEqual([
        'changed',
        'added',
      ])
      expect(await kubectl('get', 'namespaces', '-o', 'name')).not.toContain('later')
    })

    test.each([
      ['a locked file', workspace, notes, notes],
      ['a shell in the disks', `${labFolder}\\disks`, '', `${labFolder}\\disks`],
    ])('%s is named in the error, and the lab continues unchanged', async (_, cwd, file, named) => {
      wine.write(notes, 'changed')
      await occupy(cwd, file)
      const { code, stderr } = await wine.orrery(restore)
      expect({ code, stderr }).toEqual({ code: 1, stderr: expect.stringContaining(`${named} is in use by another`) })
      await expect.poll(async () => (await wine.orrery(['kubectl', 'get', 'pod/web'])).code, pollOptions).toBe(0)
      expect(wine.read(notes)).toBe('changed')
    })

    test('an export to another drive imports, and a lab in use is deleted completely or not at all', async () => {
      const copy = `${userFolder}\\.orrery\\labs\\copy`
      await succeeds(['lab', 'export', 'standard', 'D:\\my läb.orrery', '--checkpoint', 'first'])
      await succeeds(['lab', 'import', 'copy', 'D:\\my läb.orrery'])
      const release = await occupy(copy)
      expect((await wine.orrery(['lab', 'delete', 'copy'])).stderr).toContain(`${copy} is in use by another program`)
      expect(wine.read(`${copy}\\workspace\\app\\nötes.txt`)).toBe('saved')
      await release()
      await succeeds(['lab', 'delete', 'copy'])
      expect(existsSync(wine.hostPath(copy))).toBe(false)
    })
  })

  describe('a host tab', () => {
    let id: string
    let screen = ''
    let scripts = 0
    const type = (data: string): Promise<unknown> => bridge.call('terminal.write', { id, data })
    const shows = (text: string): Promise<void> =>
      vi.waitFor(() => expect(stripVTControlCharacters(screen)).toContain(text), pollOptions)

    /** Runs a script in the tab, and returns what it printed: Wine's console redraws too freely to be read. */
    async function powerShell(script: string): Promise<string> {
      const base = `D:\\script${++scripts}`
      wine.write(
        `${base}.ps1`,
        `$printed = & {\n${script}\n} 2>&1\nSet-Content ${base}.txt "$($printed -join "\`n")<end>"`,
      )
      await type(`${base}.ps1\r`)
      await expect.poll(() => wine.read(`${base}.txt`) ?? screen, pollOptions).toContain('<end>')
      return wine.read(`${base}.txt`)!.split('<end>')[0]!
    }

    beforeAll(async () => {
      ;({ id } = await bridge.call('terminal.open', { target: { kind: 'shell' }, columns: 200, rows: 50 }))
      bridge.listen('terminal.output', { id }, (event) => (screen += event.type === 'data' ? event.data : ''))
      await shows('[this computer]')
    })

    test('each command and each .cmd shim reaches the lab', async () => {
      const lines = [
        ['kubectl', 'get nodes -o name', 'node/controlplane'],
        ['etcdctl', 'get /registry/namespaces/default --keys-only', '/registry/namespaces/default'],
        ['systemctl', 'is-active kubelet', 'active'],
        ['journalctl', '-u kubelet -n 1', 'kubelet'],
        ['crictl', 'ps', 'kube-apiserver'],
        ['ssh', 'controlplane hostname', 'controlplane'],
        ['orrery', 'lab list', 'standard'],
      ] as const
      const shims = readdirSync(wine.hostPath(`${product}\\resources\\bin\\windows`))
      expect(lines.map(([name]) => `${name}.cmd`).sort()).toEqual(shims.sort())
      for (const [name, args, expected] of lines)
        for (const command of [name, `${name}.cmd`])
          expect(await powerShell(`${command} ${args}; "code $LASTEXITCODE"`), command).toMatch(
            new RegExp(`${expected}[^]*code 0$`),
          )
    })

    test('arguments arrive as they do at an .exe', async () => {
      const args = String.raw`run x --image=i --dry-run=client -l a=1,b=2 -o 'jsonpath={.metadata.labels}{.spec}' @more
        -- '{"a": "x|y && z"}' '%PATH%' '' 'é ^>' 'C:\a b\' 007 1.10 5d 1kb 01,2 -p:x -c a,b $list $null $true -- -n`
      const line = args.replace('\n', ' ')
      const printed = await powerShell(`$more = '--port', 80; $list = 'u', 'v w'
        [Console]::OutputEncoding = [Text.UTF8Encoding]::new()
        & $env:ORRERY_NODE '${bundle}' kubectl ${line}
        kubectl ${line}
        k ${line}`)
      const [native = '', ...ours] = printed.split('\n')
      expect(native).toContain(String.raw`"{\"a\": \"x|y`)
      expect(ours).toEqual([native, native])
    })

    test('pipes, exit codes and && work', async () => {
      const printed = await powerShell(`'${configMap('piped')}' | kubectl apply -f -
        kubectl get configmap piped -o name | ForEach-Object { kubectl patch $_ -p '{"data":{"a":"é"}}' }
        kubectl get configmap piped -o 'jsonpath={.data.a}' && 'found'
        kubectl get configmap missing 2>$null && 'wrongly found' || "failed with $LASTEXITCODE"`)
      expect(printed).toBe('configmap/piped created\nconfigmap/piped patched\né\nfound\nfailed with 1')
    })

    test("another host is passed to the system's ssh.exe, which the shell starts itself", async () => {
      copyFileSync(wine.hostPath(executable), wine.hostPath(`${programsFolder}\\ssh.exe`))
      onTestFinished(() => rmSync(wine.hostPath(`${programsFolder}\\ssh.exe`)))
      // That ssh.exe is Node, so it treats the host name as a script.
      const script = 'console.log(process.argv[2], process.env.ELECTRON_RUN_AS_NODE); process.exitCode = 7'
      wine.write(`${workspace}\\example.test`, script)
      for (const command of ['ssh', 'ssh.cmd'])
        expect(await powerShell(`${command} example.test 'a b'; $LASTEXITCODE`), command).toBe('a b undefined\n7')
    })

    test("ssh logs in through the console when standard input is NUL, as Electron's is", async () => {
      await type(`cmd /c 'ssh.cmd controlplane <NUL >NUL'\r`)
      await shows('root@controlplane')
      await type('hostname > ~/workspace/typed; exit\r')
      await expect.poll(() => wine.read(`${workspace}\\typed`), pollOptions).toBe('controlplane\n')
      await shows('closed.')
    })

    test('kubectl exec -it also uses the console when standard input is NUL', async () => {
      await kubectl('wait', '--for=condition=Ready', 'pod/web', '--timeout=90s')
      await type(`cmd /c 'kubectl.cmd exec -it web -- sh <NUL >NUL'; Set-Content D:\\exit-code $LASTEXITCODE\r`)
      await shows('/ #')
      await type('test -t 0 && exit 5\r')
      await expect.poll(() => wine.read('D:\\exit-code'), pollOptions).toBe('5\r\n')
    })
  })

  test.each(['login', `${programsFolder}\\login.cmd`])('a real cluster takes its token from %s', async (command) => {
    const authority = await issue('authority')
    const port = await mockApiServer(await issue('server', authority, ['127.0.0.1']))
    const cluster = { server: `https://127.0.0.1:${port}`, 'certificate-authority': 'tls\\ca.crt' }
    wine.write(`${project}\\tls\\ca.crt`, authority.cert)
    wine.write(`${project}\\config`, kubeconfigOf(cluster, pluginUser(command, 'get token')))
    wine.write(`${programsFolder}\\login.cmd`, `@if "%~1"=="get token" echo ${execCredential}\r\n`)
    const flags = ['--kubeconfig', `${project}\\config`, '--context', 'mock', '--no-open']
    const viewer = wine.start([executable, bundle, 'connect', ...flags])
    onTestFinished(async () => void (viewer.child.kill('SIGKILL'), await viewer.exited))
    await expect.poll(() => viewer.stdout() + viewer.stderr(), pollOptions).toContain('Connected to mock')
  })

  test('the self-test passes beside a running lab, and does not name the user', { timeout: 600_000 }, async () => {
    const { code, stdout } = await wine.orrery(['--self-test'])
    expect(stdout).toMatch(/win32[^]*All \d+ checks passed/)
    expect(stdout).not.toContain('Zoë')
    expect(code).toBe(0)
  })

  test('without a console, an ssh login reports the error', async () => {
    const outcome = await wine.orrery(['ssh', 'controlplane'])
    expect(outcome).toMatchObject({ code: 255, stderr: expect.stringContaining('there is no console') })
  })

  test('a lab is locked while it runs, and not after a crash', async () => {
    const second = await wine.orrery(['serve', '--headless'])
    expect(second).toMatchObject({ code: 2, stderr: expect.stringContaining('is in use by process') })
    await kubectl('create', 'configmap', 'kept')
    lab.child.kill('SIGKILL')
    await lab.exited
    await expect.poll(() => succeeds(['lab', 'list']), pollOptions).toMatch(/standard +Stopped/)
    // Another program gets the crashed process's ID.
    const other = wine.start([executable, '-e', 'console.log(process.pid); setInterval(() => {}, 1000)'])
    await expect.poll(other.stdout, pollOptions).toMatch(/\d\n/)
    wine.write(`${userFolder}\\.orrery\\locks\\standard.${other.stdout().trim()}.held`, '')
    await serve()
    expect(await kubectl('get', 'configmap', 'kept', '-o', 'name')).toBe('configmap/kept\n')
  })

  test("renaming the open lab waits until its host tab's shell has exited", async () => {
    const { id } = await bridge.call('terminal.open', { target: { kind: 'shell' }, columns: 80, rows: 24 })
    let screen = ''
    const events: string[] = []
    bridge.listen('terminal.output', { id }, (event) => {
      if (event.type === 'data') screen += event.data
      if (event.type === 'exit') events.push('shell exited')
    })
    await expect.poll(() => screen, pollOptions).toContain('computer]')
    bridge.listen('lab.state', null, ({ phase }) => phase === 'stopping' && events.push('lab stopping'))
    expect(await bridge.call('lab.rename', { name: 'standard', to: 'renamed' })).toMatchObject({ name: 'renamed' })
    expect([...new Set(events)]).toEqual(['shell exited', 'lab stopping'])
  })

  test('Ctrl-C stops the lab and releases its lock', async () => {
    lab.child.kill('SIGINT')
    const { code, stderr } = await lab.exited
    // A slow start reports its progress.
    const errors = stderr.replace(/^orrery serve: starting: .*\n/gm, '')
    expect({ code, errors }).toEqual({ code: 0, errors: '' })
    expect(readdirSync(wine.hostPath(`${userFolder}\\.orrery\\locks`))).toEqual([])
  })
})
