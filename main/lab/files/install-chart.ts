import { chunkBytes } from '../../../preload/contract/files.ts'
import type { ConsoleBridge } from '../../cluster/console/console-services.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import type { Lab } from '../lifecycle/lab.ts'

const outputMax = 4_000
/** Above the session IDs of terminals and of `console.run`. */
let nextId = 2 ** 48

/** The chart arrives on standard input. The arguments are its file's name, and Helm's. */
const script = `folder=$(mktemp -d) && cd "$folder" && cat > "$1" && shift && helm "$@"
status=$?; cd /; rm -rf "$folder"; exit $status`

export interface ChartInstall {
  readonly archive: Uint8Array
  readonly releaseName: string
  readonly namespace?: string | undefined
  readonly upgrade: boolean
}

/** Runs Helm on the lab's first node, as the user would in the terminal. Rejects with Helm's output. */
export function installChart(
  { bridge, state }: Lab,
  { archive, releaseName, namespace = 'default', upgrade }: ChartInstall,
): Promise<void> {
  if (!bridge) throw new LabUsageError(`the lab is ${state.phase}`)
  const thread = bridge as unknown as ConsoleBridge
  const id = nextId++
  const file = `./${releaseName}.tgz`
  // The review showed the chart's own values, so an upgrade must not bring back earlier ones.
  const command = upgrade
    ? ['upgrade', releaseName, file, '--install', '--reset-values']
    : ['install', releaseName, file]
  const argv = ['bash', '-c', script, 'bash', file, ...command, '--namespace', namespace]
  const decoder = new TextDecoder()
  let output = ''
  return new Promise((resolve, reject) => {
    const end = (failure?: string): void => {
      queueMicrotask(() => stop())
      if (failure === undefined) resolve()
      else reject(new LabUsageError(failure))
    }
    const stop = thread.listen(
      'console.login',
      { type: 'open', id, machine: '', argv, tty: false, stdin: true },
      (event) => {
        if (event.type === 'output') output = (output + decoder.decode(event.bytes, { stream: true })).slice(-outputMax)
        else if (event.type === 'unreachable') end(`Helm runs on the first node, and ${event.reason}`)
        else if (event.type === 'exit' && event.lost) end('the node went down while Helm was running')
        else if (event.type === 'exit') end(event.exitCode === 0 ? undefined : output.trim() || 'Helm failed')
      },
      () => end('the lab stopped while Helm was running'),
    )
    const send = async (): Promise<void> => {
      for (let offset = 0; offset < archive.length; offset += chunkBytes) {
        const bytes = Buffer.from(archive.subarray(offset, offset + chunkBytes)).toString('base64')
        await thread.call('console.input', { type: 'input', id, bytes })
      }
      await thread.call('console.input', { type: 'end', id })
    }
    send().catch(({ message }: Error) => end(message))
  })
}
