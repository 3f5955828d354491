import { existsSync } from 'node:fs'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { has } from '../../support/host.ts'
import { runInSequence } from '../../support/sequence.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { run, startLab, type LabProcess } from '../support/lab-process.ts'

runInSequence()

describe.runIf(has('control-shortcuts', 'pgrep'))('the terminal in a browser', { timeout: 120_000 }, () => {
  let lab: LabProcess
  let browser: Browser
  let page: Page
  let bridge: Awaited<ReturnType<typeof connectBridge>>
  const problems: string[] = []
  beforeAll(async () => {
    ;[lab, browser] = await Promise.all([startLab(['--no-open', '--nodes', '1']), launchBrowser()])
    bridge = await connectBridge(lab.facts.window!)
    const permissions = ['clipboard-read', 'clipboard-write']
    page = await browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce', permissions })
    page.on('pageerror', (error) => problems.push(error.message))
    await page.goto(lab.facts.window!)
  })
  afterAll(async () => {
    await browser?.close()
    await lab?.stop()
  })

  const pollOptions = { timeout: 20_000 }
  const panes = () => page.locator('[data-session]:visible')
  const screen = async () => (await panes().last().locator('.xterm-rows').innerText()).replaceAll('\u00a0', ' ').trim()
  const shows = (text: string | RegExp) => expect.poll(screen, pollOptions).toMatch(text)
  const enter = async (command: string) => {
    await panes().last().locator('textarea').focus()
    await page.keyboard.insertText(command)
    await page.keyboard.press('Enter')
  }
  let commands = 0
  const outputOf = async (command: string) => {
    await enter(`clear; ${command}; echo "status ${++commands}: $?"`)
    await shows(new RegExp(`status ${commands}: \\d`))
    expect(await screen()).toContain(`status ${commands}: 0`)
    return screen()
  }
  const choose = async (name: string) => {
    await panes().last().click({ button: 'right' })
    await page.getByRole('menuitem', { name }).click()
    await page.getByRole('menu').waitFor({ state: 'detached' })
  }
  const interruptsYes = async () => {
    await enter('yes')
    await shows(/^y\s+y\s+y/)
    await page.keyboard.press('Control+c')
    await shows(/(controlplane|this computer)/)
  }

  test('the default tab runs common kubectl commands', async () => {
    await shows('root@controlplane:~/workspace#')
    for (const [command, expected] of [
      ['kubectl get pods --all-namespaces', 'kube-scheduler-controlplane'],
      ['kubectl apply -f nginx-pod.yaml', 'pod/nginx-pod created'],
      ['etcdctl get /registry/pods/default/nginx-pod', '"image":"nginx'],
      ['systemctl status kubelet', 'kubelet'],
      ['kubectl get pods -n kube-system | grep kube-proxy', 'Running'],
      ['kubectl get nodes -o wide', 'worker-1'],
      ['kubectl get namespaces', 'kube-node-lease'],
      ['kubectl api-resources', 'storage.k8s.io/v1'],
      ['kubectl run nginx --image=nginx:1.14', 'pod/nginx created'],
      ['kubectl apply -f nginx-deployment.yaml', 'deployment.apps/nginx-deployment created'],
      ['kubectl apply -f nginx-service.yaml', 'service/nginx-service created'],
    ] as const) {
      expect((await outputOf(command)).replaceAll('\n', '')).toContain(expected)
    }
  })

  test('passes shell keys through, including job control', async () => {
    const press = async (...keys: string[]) => {
      for (const key of keys) await page.keyboard.press(key)
    }
    await enter('clear; : last-word')
    await page.keyboard.insertText('echo kept cut')
    await press('Control+u', 'Control+Shift+_', 'Alt+b', 'Control+k', 'Alt+.', 'Control+j')
    await shows(/^kept last-word$/m)
    await enter('cat')
    await enter('ping')
    await shows(/ping\s+ping/)
    await press('Control+z')
    await shows(/\[1\]\+ +Stopped +cat/)
    await enter('fg')
    await shows(/fg\s+cat/)
    await enter('pong')
    await shows(/pong\s+pong/)
    await press('Control+c')
    await shows(/#$/)

    // Electron passes a key to its menu only if the page has not handled it.
    await page.evaluate(`window.leaked = []; addEventListener('keydown', (event) => {
      if (event.key.length === 1 && !event.defaultPrevented) leaked.push(event.key)
    })`)
    await press(...[...'abefghklnpqrstuvwxyzc'].map((key) => `Control+${key}`))
    await press(...[...'bfdtulcy.ehv'].map((key) => `Alt+${key}`), 'Control+c')
    expect(await page.evaluate('leaked')).toEqual([])
    expect(await page.getByRole('dialog').count()).toBe(0)
    await press('Control+Shift+K')
    await page.getByRole('dialog').waitFor()
    await press('Escape')
    await page.getByRole('dialog').waitFor({ state: 'detached' })
  })

  test('its commands are traced as the user’s own', async () => {
    let names: string[] = []
    const stop = bridge.listen('observe.traces', { limit: 100, userOnly: true }, (traces) => {
      names = traces.map(({ root }) => root.name)
    })
    await expect.poll(() => names.join('\n'), pollOptions).toMatch(/kubectl: POST \S+\/deployments/)
    stop()
  })

  test('a container session runs its command without a host process', async () => {
    await outputOf('kubectl wait --for=condition=Ready pod/nginx-pod')
    const command = ['sh', '-c', 'hostname; exit 3']
    const target = { kind: 'container', namespace: 'default', pod: 'nginx-pod', command } as const
    const { id, hostPid } = await bridge.call('terminal.open', { target, columns: 80, rows: 24 })
    const parts: unknown[] = []
    await new Promise((end) =>
      bridge.listen(
        'terminal.output',
        { id },
        (event) => parts.push('data' in event ? event.data : event.exitCode),
        end,
      ),
    )
    expect([hostPid, parts.pop()]).toEqual([undefined, 3])
    expect(parts.join('')).toMatch(/^nginx-pod\s/)
  })

  test('a reset restores a node that lost /etc and /usr', async () => {
    // These checks guard the rm below: keep them in this test.
    const id = await panes().getAttribute('data-session')
    const sessions = await bridge.call('terminal.list', null)
    expect(sessions).toEqual([{ id, target: { kind: 'node', machine: '' }, title: 'controlplane' }])
    expect(await run('pgrep', ['-P', String(lab.child.pid)])).toMatchObject({ code: 1, stdout: '' })
    expect(existsSync(lab.home)).toBe(true)
    const simulated = `test ! -e '${lab.home}' && test -f /etc/kubernetes/admin.conf`
    expect(await outputOf(`${simulated} && hostname`)).toMatch(/^controlplane\s*$/m)

    await outputOf(`${simulated} && rm -rf /etc /usr; test ! -e /etc/kubernetes/admin.conf`)
    await bridge.call('lab.reset', null)
    await shows(/Reconnected[^]*#$/)
    expect(await outputOf('kubectl get pods')).toContain('No resources found')
  })

  test('reports when the node is down, and reconnects', async () => {
    await bridge.call('faults.powerOff', { machine: 'controlplane' })
    await shows('controlplane is down')
    await bridge.call('faults.powerOn', { machine: 'controlplane' })
    await shows(/Reconnected[^]*#$/)
    expect(await outputOf('hostname')).toMatch(/^controlplane/)
  })

  test('finds, copies and pastes', async () => {
    await outputOf('echo needle$((6*7)) needle$((6*7))')
    await page.keyboard.press('Control+Shift+F')
    await page.keyboard.type('needle42')
    await page.getByText(/[12] of 2/).waitFor()
    await page.keyboard.press('Escape')
    await choose('Select all')
    await choose('Copy')
    await expect.poll(() => page.evaluate('navigator.clipboard.readText()'), pollOptions).toContain('needle42 needle42')
    await page.evaluate('navigator.clipboard.writeText("echo pasted$((1+1))\\necho second$((1+2))\\n")')
    await choose('Paste')
    await shows(/echo pasted\S*\s*echo second\S*\s*$/)
    await page.keyboard.press('Enter')
    await shows(/pasted2\s*second3/)
  })

  test('Ctrl-C stops a flood of output', interruptsYes)

  test('a reload keeps splits, output and shells', async () => {
    await choose('Split')
    await expect.poll(() => panes().count(), pollOptions).toBe(2)
    await shows(/#$/)
    await outputOf('kept=7; echo before$kept')
    await page.reload()
    await shows('before7')
    expect(await panes().count()).toBe(2)
    expect(await outputOf('echo after$kept')).toContain('after7')
  })

  test('the host shell is marked as such', async () => {
    await page.getByRole('button', { name: 'New shell on this computer' }).click()
    await page.getByRole('tab', { name: 'This computer', selected: true }).waitFor()
    await page.getByText('commands run on your computer').waitFor()
    await shows('[this computer]')
    const { hostPid } = (await bridge.call('terminal.list', null)).at(-1)!
    expect((await run('pgrep', ['-P', String(lab.child.pid)])).stdout).toBe(`${hostPid}\n`)
    await interruptsYes()
    expect(problems).toEqual([])
  })
})
