import { textResponse } from '../../../kernel/http.ts'
import type { StreamSession } from '../../cri.ts'
import { newestContainer } from '../pleg/pod-runtime.ts'
import { exitFrame, failureFrame, type StreamFrame } from '../../../api/contracts/kubelet-streams.ts'
import { findWorker, type KubeletRequest } from './request.ts'

/** How long /run waits for a command. */
const runTimeoutMs = 60_000

interface Target {
  readonly containerId: string
  readonly name: string
}

/**
 * Resolves `/{namespace}/{pod}/{container}` or `/{namespace}/{pod}/{uid}/{container}`. On failure, sends the error
 * response and returns undefined.
 */
function targetOf(
  { exchange, segments, parts }: KubeletRequest,
  missing = (container: string, _pod: string): string => `container not found (${JSON.stringify(container)})`,
): Target | undefined {
  const [namespace, podName] = segments
  const name = segments[segments.length - 1]
  if (segments.length < 3 || !name) {
    exchange.respond(textResponse(404, '404: Page Not Found'))
    return undefined
  }
  const worker = findWorker(parts.registry, namespace, podName)
  if (!worker) {
    exchange.respond(textResponse(404, 'pod does not exist'))
    return undefined
  }
  const container = newestContainer(parts.dependencies.cache.known(worker.uid), name)
  if (!container || container.state !== 'running') {
    exchange.respond(textResponse(500, missing(name, `${podName}_${namespace}`)))
    return undefined
  }
  return { containerId: container.id, name }
}

function hasFlag(query: URLSearchParams, ...names: readonly string[]): boolean {
  return names.some((name) => ['1', 'true'].includes(query.get(name) ?? ''))
}

/** /exec: runs a command in a container and relays its streams. */
export function serveExec(request: KubeletRequest): void {
  const { query, exchange } = request
  const target = targetOf(request)
  if (!target) return
  const command = query.getAll('command')
  const options = { stdin: hasFlag(query, 'input', 'stdin'), tty: hasFlag(query, 'tty') }
  if (!options.stdin && !hasFlag(query, 'output', 'stdout', 'error', 'stderr'))
    return exchange.respond(textResponse(400, 'you must specify at least 1 of stdin, stdout, stderr'))
  relay(
    request,
    target,
    options,
    (runtime) => runtime.exec(target.containerId, command, options),
    'executing command in',
    exitFrame,
  )
}

/**
 * /attach: connects to the streams of a container's main process. The exit code is not reported, because CRI attach
 * does not return one.
 */
export function serveAttach(request: KubeletRequest): void {
  const target = targetOf(request, (container, pod) => `container ${container} not found in pod ${pod}`)
  if (!target) return
  const { query } = request
  const options = { stdin: hasFlag(query, 'input', 'stdin'), tty: hasFlag(query, 'tty') }
  relay(
    request,
    target,
    options,
    (runtime) => runtime.attach(target.containerId, options),
    'attaching to',
    () => exitFrame(0),
  )
}

function relay(
  { exchange, parts, query }: KubeletRequest,
  target: Target,
  options: { readonly stdin: boolean; readonly tty: boolean },
  open: (runtime: KubeletRequest['parts']['dependencies']['runtime']) => Promise<StreamSession>,
  action: string,
  lastFrame: (exitCode: number) => StreamFrame,
): void {
  const { dependencies } = parts
  const wantsStderr = hasFlag(query, 'error', 'stderr')
  const send = (frame: StreamFrame, bytes = 0): void =>
    exchange.send(frame, { kind: 'stream', label: `${target.name} ${frame.channel}`, bytes })
  let session: StreamSession | undefined
  let gone = false
  const early: StreamFrame[] = []
  const take = (frame: StreamFrame): void => {
    if (!session) {
      early.push(frame)
      return
    }
    if (frame.channel === 'stdin' && options.stdin) session.writeStdin(frame.bytes)
    else if (frame.channel === 'close' && options.stdin) session.closeStdin()
    else if (frame.channel === 'resize') session.resize(frame.size.width, frame.size.height)
  }
  exchange.open({ status: 101, headers: { connection: 'Upgrade', upgrade: 'v5.channel.k8s.io' } })
  exchange.onData((data) => take(data as StreamFrame))
  exchange.onCancel(() => {
    gone = true
    session?.close()
  })
  open(dependencies.runtime).then(
    (opened) => {
      session = opened
      if (gone) return opened.close()
      opened.onStdout((bytes, note) => send({ channel: 'stdout', bytes, ...(note && { note }) }, bytes.length))
      opened.onStderr((bytes, note) => {
        if (wantsStderr || !options.tty) send({ channel: 'stderr', bytes, ...(note && { note }) }, bytes.length)
      })
      opened.onExit((exitCode) => {
        send(lastFrame(exitCode))
        exchange.end()
      })
      for (const frame of early.splice(0)) take(frame)
    },
    (error: unknown) => {
      send(failureFrame(`error ${action} container: ${error instanceof Error ? error.message : String(error)}`))
      exchange.end()
    },
  )
}

/** POST /run: runs a command and returns its output. */
export function serveRun(request: KubeletRequest): void {
  const target = targetOf(request)
  if (!target) return
  const { exchange, query, parts } = request
  const command = (query.get('cmd') ?? '').split(' ').filter((word) => word !== '')
  const decoder = new TextDecoder()
  parts.dependencies.runtime.execSync(target.containerId, command, runTimeoutMs).then(
    (result) => {
      const output = decoder.decode(result.stdout) + decoder.decode(result.stderr)
      if (result.exitCode === 0) exchange.respond(textResponse(200, output))
      else
        exchange.respond(textResponse(500, `command '${command.join(' ')}' exited with ${result.exitCode}: ${output}`))
    },
    (error: unknown) => exchange.respond(textResponse(500, error instanceof Error ? error.message : String(error))),
  )
}
