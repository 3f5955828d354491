import { spawn } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { NodeUnderTest } from '../../../main/node/runtime/testing/node-under-test.ts'
import { until } from '../../support/until.ts'

/** Keys to type, and the output to wait for before the next step. */
export type Step = readonly [keys: string, until: RegExp]

/** The output of an interactive shell on the host for each step. `script` gives it a terminal. */
export async function realSession(command: string, steps: readonly Step[]): Promise<string[]> {
  const home = mkdtempSync(join(tmpdir(), 'orrery-terminal-'))
  // The Delete key, which terminfo or /etc/inputrc usually binds.
  writeFileSync(join(home, '.inputrc'), '"\\e[3~": delete-char\n')
  // A history file would be written after the hang-up, while the folder is being removed.
  const env = { PATH: '/usr/bin:/bin', HOME: home, HISTFILE: '', TERM: 'dumb', LC_ALL: 'C.UTF-8', PS1: '$ ' }
  const child = spawn('script', ['-qfc', `exec ${command}`, '/dev/null'], { cwd: home, env })
  let output = ''
  child.stdout.setEncoding('utf8').on('data', (text: string) => (output += text))
  const readThrough = async (pattern: RegExp): Promise<string> => {
    const what = (): string => `${pattern} in ${JSON.stringify(output)}`
    await until(what, 30_000, () => pattern.test(output), 1)
    const text = output
    output = ''
    return text
  }
  try {
    await readThrough(/\$ $/)
    const outputs: string[] = []
    for (const [keys, pattern] of steps) {
      child.stdin.write(keys)
      outputs.push(await readThrough(pattern))
    }
    return outputs
  } finally {
    // The terminal hangs up, which ends the shell and its jobs.
    child.kill('SIGKILL')
    rmSync(home, { recursive: true, force: true })
  }
}

/** Like `realSession`, in a simulated container. */
export async function simulatedSession(image: string, command: string, steps: readonly Step[]): Promise<string[]> {
  const node = new NodeUnderTest()
  const { containerId } = await node.run(image, { command: ['tail', '-f', '/dev/null'] })
  const argv = ['env', 'PS1=$ ', ...command.split(' ')]
  const session = await node.settle(node.client.exec(containerId, argv, { stdin: true, tty: true }))
  const decoder = new TextDecoder()
  let output = ''
  session.onStdout((bytes) => (output += decoder.decode(bytes, { stream: true })))
  await node.kernel.runFor(100)
  const outputs: string[] = []
  for (const [keys] of steps) {
    output = ''
    session.writeStdin(new TextEncoder().encode(keys))
    await node.kernel.runFor(500)
    outputs.push(output)
  }
  return outputs
}
