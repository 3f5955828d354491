import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process'
import { once } from 'node:events'
import { get, type IncomingMessage } from 'node:http'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { expectEqual, type Check, type CheckContext } from './context.ts'

/** Starts the built-in kubectl as a host terminal's shim does. */
async function kubectl(context: CheckContext, args: readonly string[]): Promise<ChildProcessWithoutNullStreams> {
  const { lab } = await context.open()
  const child = spawn(process.execPath, [join(context.product, 'out', 'main', 'orrery.cjs'), 'kubectl', ...args], {
    env: { ...process.env, ELECTRON_RUN_AS_NODE: '1', KUBECONFIG: lab.ownKubeconfigPath },
  })
  // If kubectl has ended early, its exit code and output say why.
  child.stdin.on('error', () => {})
  await once(child, 'spawn')
  return child
}

export const exec: Check = async (context) => {
  await context.runPod('exec', '--image=busybox -- sleep 1d')
  context.step('sending input through kubectl exec')
  const child = await kubectl(context, ['exec', '-i', 'exec', '--', 'sh', '-c', 'tr a-z A-Z; exit 7'])
  child.stdin.end('orrery')
  const [output, errors] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'exit')])
  if (child.exitCode !== 7) throw new Error(`expected exit code 7, but got ${child.exitCode}\n${errors}`)
  expectEqual(output, 'ORRERY')
}

export const portForward: Check = async (context) => {
  await context.runPod('web', '--image=nginx')
  context.step('starting kubectl port-forward')
  const child = await kubectl(context, ['port-forward', '--address=127.0.0.1', 'pod/web', ':80'])
  const errors = text(child.stderr)
  try {
    const port = await forwardedPort(child)
    if (!port) throw new Error('kubectl ended')
    context.step('requesting a page through the forwarded port')
    const [response] = (await once(get(`http://127.0.0.1:${port}/`, { agent: false }), 'response')) as [IncomingMessage]
    expectEqual(/<title>(.*)</.exec(await text(response))?.[1], 'Welcome to nginx!')
  } catch (cause) {
    child.kill()
    throw new Error(`${(cause as Error).message}\n${await errors}`, { cause })
  } finally {
    child.kill()
  }
}

function forwardedPort({ stdout }: ChildProcessWithoutNullStreams): Promise<string | undefined> {
  return new Promise((resolve) => {
    let output = ''
    stdout.on('data', (chunk) => {
      const port = /127\.0\.0\.1:(\d+) ->/.exec((output += String(chunk)))?.[1]
      if (port) resolve(port)
    })
    stdout.on('close', () => resolve(undefined))
  })
}
