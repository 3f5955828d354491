import { joinBytes } from '../../../kernel/bytes.ts'
import type { ContainerStatus as ApiContainerStatus } from '../../../api/generated/types.ts'
import { textResponse } from '../../../kernel/http.ts'
import { runtimeIdOf } from '../container/container-id.ts'
import type { LogLineOfContainer } from '../../cri.ts'
import { podLogDirectory } from '../kuberuntime/sandbox-config.ts'
import { newestContainer } from '../pleg/pod-runtime.ts'
import { LogPrinter, logQuery, selectLines } from './log-query.ts'
import { findWorker, type KubeletRequest } from './request.ts'

/** How long to wait for final log lines after a container exits. */
const lastLinesMs = 20

/** GET /containerLogs/{namespace}/{pod}/{container}. */
export function serveLogs({ exchange, segments, query, parts }: KubeletRequest): void {
  const { dependencies, registry } = parts
  const [namespace, podName, containerName] = segments
  if (!namespace) return exchange.respond(textResponse(400, '{"message": "Missing podNamespace."}'))
  if (!podName) return exchange.respond(textResponse(400, '{"message": "Missing podID."}'))
  if (!containerName) return exchange.respond(textResponse(400, '{"message": "Missing container name."}'))
  const logOptions = logQuery(query, dependencies.process.clock.now())
  if (typeof logOptions === 'string')
    return exchange.respond(textResponse(400, '{"message": "Unable to decode query."}'))
  const worker = findWorker(registry, namespace, podName)
  if (!worker) return exchange.respond(textResponse(404, `pod ${JSON.stringify(podName)} not found\n`))
  const spec = worker.pod.spec!
  if (
    ![...(spec.initContainers ?? []), ...spec.containers, ...(spec.ephemeralContainers ?? [])].some(
      (each) => each.name === containerName,
    )
  ) {
    return exchange.respond(
      textResponse(404, `container ${JSON.stringify(containerName)} not found in pod ${JSON.stringify(podName)}\n`),
    )
  }
  const status = dependencies.status.get(worker.uid)
  const own = [
    ...(status?.containerStatuses ?? []),
    ...(status?.initContainerStatuses ?? []),
    ...(status?.ephemeralContainerStatuses ?? []),
  ].find((each) => each.name === containerName)
  const found = containerForLogs(own, containerName, podName, logOptions.previous)
  const printer = new LogPrinter({ ...logOptions, since: undefined })
  const print = (lines: readonly LogLineOfContainer[]): Uint8Array =>
    joinBytes(selectLines(lines, logOptions).flatMap((line) => printer.print(line) ?? []))
  const head = { status: 200, headers: { 'content-type': 'text/plain', 'transfer-encoding': 'chunked' } }
  const earlier =
    'id' in found
      ? dependencies.earlierLogs?.ofContainer(found.id)
      : own?.lastState?.terminated &&
        dependencies.earlierLogs?.interrupted(`${podLogDirectory(worker.pod)}/${containerName}`)
  if (earlier) return exchange.respond({ ...head, body: print(earlier) })
  if ('problem' in found) return exchange.respond(textResponse(400, found.problem))
  const runtime = dependencies.cache.known(worker.uid)
  const container = runtime.containers.find((each) => each.id === found.id)
  if (!container)
    return exchange.respond(
      textResponse(500, `failed to try resolving symlinks in path "": lstat: no such file or directory`),
    )

  const path = container.config.logPath
  const first = print(dependencies.runtime.readLog(path))
  const running = newestContainer(runtime, containerName)?.id === container.id && container.state === 'running'
  if (!logOptions.follow) return exchange.respond({ ...head, body: first })
  exchange.open(head)
  const send = (bytes: Uint8Array): void =>
    exchange.send(bytes, { kind: 'log', label: `${podName}/${containerName}`, bytes: bytes.length })
  if (first.length > 0) send(first)
  if (!running || printer.full) return exchange.end()
  const follower = dependencies.runtime.followLog(path, (line) => {
    const bytes = printer.print(line)
    if (bytes) send(bytes)
    if (printer.full) finish()
  })
  const stopListening = dependencies.runtime.onEvent((event) => {
    if (event.containerId === container.id && (event.type === 'stopped' || event.type === 'deleted'))
      dependencies.process.clock.after(lastLinesMs, finish)
  })
  const release = (): void => {
    follower.cancel()
    stopListening()
  }
  const finish = (): void => {
    release()
    exchange.end()
  }
  exchange.onCancel(release)
}

/** Selects the container whose log to serve, or returns an error (upstream's validateContainerLogStatus). */
export function containerForLogs(
  status: ApiContainerStatus | undefined,
  container: string,
  pod: string,
  previous: boolean,
): { readonly id: string } | { readonly problem: string } {
  const problem = (text: string): { problem: string } => ({ problem: text })
  const about = `container ${JSON.stringify(container)} in pod ${JSON.stringify(pod)}`
  if (!status) return problem(`${about} is not available`)
  const { state, lastState } = status
  const last = lastState?.terminated
  if (previous)
    return last?.containerID ? { id: runtimeIdOf(last.containerID) } : problem(`previous terminated ${about} not found`)
  if (state?.running) return { id: runtimeIdOf(status.containerID) }
  if (state?.terminated) {
    if (state.terminated.containerID) return { id: runtimeIdOf(state.terminated.containerID) }
    return last?.containerID ? { id: runtimeIdOf(last.containerID) } : problem(`${about} is terminated`)
  }
  if (last) return last.containerID ? { id: runtimeIdOf(last.containerID) } : problem(`${about} is terminated`)
  if (state?.waiting?.reason) {
    if (state.waiting.reason === 'ErrImagePull') return problem(`${about} is waiting to start: image can't be pulled`)
    if (state.waiting.reason === 'ImagePullBackOff')
      return problem(`${about} is waiting to start: trying and failing to pull image`)
    return problem(`${about} is waiting to start: ${state.waiting.reason}`)
  }
  return problem(`${about} is waiting to start - no logs yet`)
}
