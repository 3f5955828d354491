import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, relative } from 'node:path'
import { spawn } from 'node-pty'
import { afterAll, describe, expect, test } from 'vitest'
import { findExecutable } from '../../../main/kernel/find-executable.node.ts'
import { hostShell } from '../../../main/lab/terminals/host-shell.ts'
import { has } from '../../support/host.ts'
import { root } from '../support/lab-process.ts'

const home = mkdtempSync(join(tmpdir(), 'orrery é '))
afterAll(() => rmSync(home, { recursive: true, force: true, maxRetries: 5 }))
function write(name, text) {
  mkdirSync(dirname(join(home, name)), { recursive: true })
  writeFileSync(join(home, name), text, { mode: 0o755 })
}
const place = {
  product: root,
  workspace: home,
  kubeconfig: join(home, 'lab/kubeconfig'),
  labName: 'lab',
  environment: { ORRERY_CONSOLE: join(home, 'lab/console.json') },
}

const posix =
  'export KUBECONFIG=/real ORRERY_HOME=/other PATH="$HOME/bin:$PATH" MINE=kept; alias kubectl=false; PS1="own> "\n'
write('.bashrc', `${posix}PROMPT_COMMAND='PS1="own> ";'\n`)
write('.bash_profile', '. ~/.bashrc; MINE=login\n')
write('.zshrc', `${posix}precmd_functions=()\n`)
write('.zlogin', 'export KUBECONFIG=/real MINE=login\n')
write(
  '.config/fish/config.fish',
  'set -gx KUBECONFIG /real; set -gx ORRERY_HOME /other; set -gx PATH ~/bin $PATH; set -gx MINE kept\n',
)
// Without this folder fish parses every man page in the background.
mkdirSync(join(home, '.local/share/fish/generated_completions'), { recursive: true })
write(
  '.config/powershell/profile.ps1',
  '$env:KUBECONFIG="/real"; $env:ORRERY_HOME="/other"; $env:PATH="$HOME/bin:$env:PATH"; $env:MINE="kept"\n',
)
write('bin/kubectl', '#!/bin/sh\necho wrong-kubectl\n')
write('bin/ssh', '#!/bin/sh\necho "$@" >>"$HOME/ssh-calls"\nexit 3\n')
write('lab/kubeconfig', 'apiVersion: v1\nkind: Config\ncurrent-context: the-lab\n')
write('lab/lab.json', JSON.stringify({ spec: { machines: [{ name: 'worker-1', address: '192.168.64.11' }] } }))

describe.each([
  ['bash', 'linux', 'kept'],
  ['bash', 'darwin', 'login'],
  ['zsh', 'linux', 'kept'],
  ['zsh', 'darwin', 'login'],
  ['fish', 'linux', 'kept'],
  ['pwsh', 'linux', 'kept'],
] as const)('%s as started on %s', (name, platform, mine) => {
  test.runIf(has('posix', name))(
    'runs the start-up files, then points kubectl and orrery at the lab and labels the prompt',
    async () => {
      const quiet = { POWERSHELL_TELEMETRY_OPTOUT: '1', POWERSHELL_UPDATECHECK: 'Off' }
      const variables = {
        ...process.env,
        ...quiet,
        XDG_CONFIG_HOME: undefined,
        ZDOTDIR: undefined,
        HOME: home,
        ORRERY_HOME: relative('.', join(home, 'data')),
        SHELL: findExecutable(name, process.env),
      }
      const shell = hostShell(place, { platform, variables, exists: existsSync })
      const pty = spawn(shell.file, shell.args, { cols: 200, rows: 24, cwd: home, env: shell.environment })
      const exited = new Promise((resolve) => pty.onExit(resolve))
      let screen = ''
      pty.onData((data) => {
        screen += data
        if (data.includes('\x1b[6n')) pty.write('\x1b[1;1R')
      })
      const shows = (text) => expect.poll(() => screen, { timeout: 60_000 }).toContain(text)
      try {
        await shows('[this computer]')
        pty.write('printenv MINE ORRERY_HOME; orrery version; k config current-context\r')
        await shows('the-lab')
        expect(screen).toContain(`${mine}\r\n`)
        expect(screen).toContain(`${join(home, 'data')}\r\n`)
        expect(screen).toMatch(/orrery \d+\.\d+\.\d+/)
      } finally {
        pty.kill()
        await exited
      }
      expect(readdirSync(join(root, 'resources/shell/zsh')).sort()).toEqual(['.zshenv', 'lab.zsh'])
    },
  )
})

test.runIf(has('posix', 'git'))("git reaches the system's ssh, and a lab node never does", () => {
  const variables = { HOME: home, PATH: `${join(home, 'bin')}:${process.env.PATH}` }
  const env = hostShell(place, { platform: 'linux', variables, exists: existsSync }).environment
  expect(spawnSync('ssh', ['root@worker-1', 'true'], { env, encoding: 'utf8' }).stderr).toContain('no lab is running')
  expect(existsSync(join(home, 'ssh-calls'))).toBe(false)
  spawnSync('git', ['ls-remote', 'git@localhost:team/app.git'], { env, cwd: home })
  expect(readFileSync(join(home, 'ssh-calls'), 'utf8')).toContain("git@localhost git-upload-pack 'team/app.git'")
})
