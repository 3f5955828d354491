import type { Pod } from '../../../api/generated/types.ts'
import { CliError } from '../../common/cli-error.ts'
import type { Command, CommandContext } from '../command.ts'
import { attachablePod, namedObject } from '../pods/choose-pod.ts'
import { containerOrDefault } from '../pods/containers.ts'
import { detachable, parseDetachKeys } from '../pods/detach-keys.ts'
import { inRawMode, localStreams, runSession, wantsTerminal } from '../pods/session.ts'

export const attachCommand: Command = {
  name: 'attach',
  use: 'attach (POD | TYPE/NAME) -c CONTAINER [options]',
  short: 'Connect to the main process of a container',
  long: 'Connects your terminal to the main process of a container.',
  flags: [
    {
      name: 'container',
      short: 'c',
      type: 'string',
      help: 'Container to use; otherwise the annotated default, or the first',
    },
    {
      name: 'detach-keys',
      since: '1.36',
      type: 'string',
      default: 'ctrl-p,ctrl-q',
      help: 'Keys that detach from the container',
    },
    {
      name: 'pod-running-timeout',
      type: 'duration',
      default: '1m0s',
      help: 'How long to wait for a running pod, such as 30s',
    },
    { name: 'quiet', short: 'q', type: 'bool', help: "Hide kubectl's own messages" },
    { name: 'stdin', short: 'i', type: 'bool', help: 'Connect standard input to the container' },
    { name: 'tty', short: 't', type: 'bool', help: 'Allocate a terminal (TTY)' },
  ],
  async run(context) {
    const { args, flags } = context
    if (args.length === 0) throw new CliError('at least 1 argument is required for attach')
    if (args.length > 2)
      throw new CliError(
        `expected POD, TYPE/NAME, or TYPE NAME, (at most 2 arguments) saw ${args.length}: [${args.join(' ')}]`,
      )
    const timeoutMs = flags.duration('pod-running-timeout')
    if (timeoutMs <= 0) throw new CliError('--pod-running-timeout must be higher than zero')
    const info =
      args.length === 1 ? await namedObject(context, args[0]!) : await namedObject(context, args[1]!, args[0]!)
    const pod = await attachablePod(context, info, timeoutMs)
    if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed')
      throw new CliError(`cannot attach a container in a completed pod; current phase is ${pod.status.phase}`)
    await attachToPod(context, pod, {
      container: flags.text('container'),
      input: flags.bool('stdin'),
      terminal: flags.bool('tty'),
      quiet: flags.bool('quiet'),
      detachKeys: flags.text('detach-keys'),
      commandPath: context.path,
    })
    return 0
  },
}

export interface AttachOptions {
  /** The container name, or empty for the default container. */
  readonly container: string
  readonly input: boolean
  readonly terminal: boolean
  readonly quiet: boolean
  /** Defaults to `ctrl-p,ctrl-q`. */
  readonly detachKeys?: string
  /** The command that the "Session ended" message suggests for reattaching, such as `kubectl attach`. */
  readonly commandPath: string
}

/**
 * Attaches kubectl's streams to a container's main process until it exits or the user detaches. The calling command
 * must declare --quiet. Throws if the session fails.
 */
export async function attachToPod(context: CommandContext, pod: Pod, options: AttachOptions): Promise<void> {
  const { streams } = context
  const { input, quiet } = options
  const notice = (text: string): void => (quiet ? undefined : streams.err(text))
  const container = chosenContainer(pod, options.container, notice)
  let terminal = options.terminal
  if (terminal && !container.tty) {
    terminal = false
    notice(`error: Unable to use a TTY - container ${container.name} did not allocate one\n`)
  } else if (container.tty) terminal = true
  const raw = wantsTerminal(context, terminal, input)
  notice(
    "All commands and output from this session will be recorded in container logs, including credentials and sensitive information passed through the command prompt.\nIf you don't see a command prompt, try pressing enter.\n",
  )
  const ends = raw
    ? detachable(redrawing(localStreams(streams)), parseDetachKeys(options.detachKeys || 'ctrl-p,ctrl-q'))
    : localStreams(streams)
  const place = { namespace: pod.metadata.namespace ?? '', pod: pod.metadata.name, container: container.name }
  await inRawMode(streams, raw, () =>
    runSession(context, { ...place, subresource: 'attach', input, terminal: raw, errors: !raw, ends }),
  )
  if (quiet || !input || !raw) return
  const again = `${options.commandPath} ${place.pod} -c ${place.container} -n ${place.namespace} -i -t`
  const ephemeral = pod.spec?.ephemeralContainers?.some(({ name }) => name === container.name)
  streams.out(
    ephemeral
      ? `Session ended, the ephemeral container will not be restarted but may be reattached using '${again}' if it is still running\n`
      : `Session ended, resume using '${again}' command\n`,
  )
}

function chosenContainer(
  pod: Pod,
  name: string,
  notice: (text: string) => void,
): ReturnType<typeof containerOrDefault> {
  try {
    return containerOrDefault(pod, name, notice)
  } catch (error) {
    throw new CliError(`cannot attach to the container: ${(error as Error).message}`)
  }
}

/** Sends a slightly larger terminal size before the real one, which makes a running program redraw its screen. */
function redrawing(ends: ReturnType<typeof localStreams>): ReturnType<typeof localStreams> {
  const { onSize } = ends
  if (!onSize) return ends
  return {
    ...ends,
    onSize(listener) {
      let first = true
      return onSize((columns, rows) => {
        if (first) listener(columns + 1, rows + 1)
        first = false
        listener(columns, rows)
      })
    },
  }
}
