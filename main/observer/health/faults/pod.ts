import type { ComponentFault } from '../../../../preload/contract/component-health.ts'
import type { Container } from '../../../node/runtime/container.ts'
import { bootedAt, folderOf, systemNamespace, timeOf } from '../facts/cluster.ts'
import { kubectl, kubeletLogAbout, onNode } from '../facts/commands.ts'
import { findFile } from '../facts/files.ts'
import { containersOf, kubeletInstance, runningProcess, type PlacedInstance } from '../facts/instances.ts'
import { containerLines, errorText, logOf } from '../facts/logs.ts'
import { flagsOf, settingsOf, staticPodPathOf, valueOf } from '../facts/settings.ts'
import {
  causedBy,
  code,
  degraded,
  down,
  faultOf,
  readLog,
  step,
  stoppedAt,
  subjectOf,
  unlessStarting,
  type Context,
  type Verdict,
} from './fault.ts'
import { kubeletFault } from './node.ts'
import { heldKubeletFault } from './stopped.ts'

/** A container that exits sooner has failed to start. */
const startMs = 2_000

const podKey = ({ pod, podName }: PlacedInstance): string =>
  `${pod?.metadata.namespace ?? (pod ? 'default' : systemNamespace)}/${podName}`

/**
 * Whether the instance's container runs. `dependencyFault` explains a container that ran for a while, since a
 * component exits, or fails its liveness probe, when what it needs is down.
 */
export function containerFault(context: Context, instance: PlacedInstance, dependencyFault: () => Verdict): Verdict {
  const { node, manifest, pod, component } = instance
  const process = runningProcess(instance)
  if (process && context.now - process.startedAt >= startMs) return undefined
  const [newest, previous] = containersOf(instance)
  if (component === 'dns' && newest?.state === 'running' && context.now - newest.startedAt >= startMs) return undefined
  const exited = [newest, previous].find((each) => each?.state === 'exited' && each.finishedAt > bootedAt(node))
  const failedToStart =
    exited && exited.exitCode !== 0 && (!exited.startedAt || exited.finishedAt - exited.startedAt < startMs)
  if (!failedToStart && (process || (component === 'dns' && newest?.state === 'running'))) return undefined

  const since = Math.max(stoppedAt(context, instance), manifest ? 0 : timeOf(pod?.metadata.creationTimestamp))
  if (manifest && !pod) return manifestFault(instance, manifest, since)
  const kubelet = kubeletInstance(node)
  const supervisor = kubeletFault(context, kubelet)
  if (supervisor) return supervisor === 'starting' ? supervisor : causedBy(kubelet, supervisor, 'down', 'not running')
  const waiting = heldKubeletFault(instance, since) ?? waitingFault(instance, since)
  if (waiting) return waiting
  if (failedToStart) return exitFault(context, instance, exited, since)
  if (exited && exited === newest && isCurrent(instance, exited)) {
    const cause = faultOf(dependencyFault()) ?? probeFault(context, instance)
    return cause
      ? { ...cause, state: 'down', extent: undefined }
      : exitFault(context, instance, exited, exited.finishedAt)
  }
  return stuckFault(context, instance, since, newest)
}

/** False for the container of a pod that is being replaced. */
function isCurrent({ node }: PlacedInstance, { log }: Container): boolean {
  const workers = node.machine.process('kubelet')?.view('workers') ?? []
  return workers.some(({ uid, state }) => state === 'sync' && log.path.includes(uid))
}

function manifestFault(instance: PlacedInstance, manifest: string, since: number): ComponentFault {
  const { node } = instance
  const path = code(`${folderOf(node)}/${manifest}`)
  const [, error] = node.manifests.problemOf(manifest)!.split(' is invalid: ')
  return error
    ? down(
        since,
        `The manifest ${path} on ${node.spec.name} is invalid: ${code(error)}`,
        step('Read the kubelet’s log', kubeletLogAbout(node, 'manifest')),
      )
    : down(
        since,
        `The manifest ${path} is missing on ${node.spec.name}, so the kubelet does not run it.`,
        step('List the static pods', onNode(node, 'ls', folderOf(node))),
      )
}

function askKubelet({ node, manifest, process, podName }: PlacedInstance): ComponentFault['next'] {
  return manifest
    ? step('Read the kubelet’s log', kubeletLogAbout(node, process))
    : step('Read the pod’s events', kubectl('describe', 'pod', podName!))
}

function workerError(instance: PlacedInstance): string | undefined {
  const workers = instance.node.machine.process('kubelet')?.view('workers')
  return workers?.find(({ pod, state }) => pod === podKey(instance) && state === 'sync')?.lastError
}

function waitingFault(instance: PlacedInstance, since: number): ComponentFault | undefined {
  if (!/ErrImage|ImagePull|InvalidImageName|pull|image name|reference format/i.test(workerError(instance) ?? ''))
    return undefined
  const image = code(instance.pod?.spec?.containers[0]?.image ?? '')
  return down(since, `The image ${image} of ${subjectOf(instance)} cannot be pulled.`, askKubelet(instance))
}

function exitFault(context: Context, instance: PlacedInstance, container: Container, since: number): ComponentFault {
  const { reason, message, exitCode, config, log, startedAt, finishedAt, stopping } = container
  const subject = subjectOf(instance)
  const isShort = !startedAt || finishedAt - startedAt < startMs
  const summary = config.attempt > 0 && isShort ? 'crash-looping' : 'not running'
  const fault = (cause: string, next: ComponentFault['next']): ComponentFault => down(since, cause, next, summary)
  const inspect = step(
    'Inspect the container',
    instance.manifest
      ? {
          node: instance.node.spec.name,
          script: `crictl inspect $(crictl ps -a -l -q --name ${instance.process}) | grep -E "exitCode|reason|message"`,
        }
      : kubectl('describe', 'pod', instance.podName!),
  )
  if (reason === 'OOMKilled') return fault(`${subject} ran out of memory and was killed (${code(reason)}).`, inspect)
  const lines = containerLines(log).filter(({ time }) => finishedAt - time < startMs)
  if (lines.length === 0 && message)
    return fault(`${subject} cannot start: ${code(message.replace(/^.*(?=exec: )/, ''))}`, inspect)
  const line = lines.findLast(({ level }) => level === 'error') ?? (isShort ? lines.at(-1) : undefined)
  if (!line || stopping)
    return fault(
      `${subject} was ${stopping ? 'stopped' : 'killed'} (exit code ${exitCode}). The kubelet restarts it after a back-off.`,
      inspect,
    )
  const error = errorText(line).replace(/^Error: /, '')
  if (/^leaderelection lost/i.test(error))
    return fault(
      `${subject} could not renew its leader Lease, so it exited. The kubelet restarts it after a back-off.`,
      readLog(context, instance),
    )
  if (error.includes('KubeProxyConfiguration.Mode')) {
    const mode = code(`mode: ${valueOf(settingsOf(context.cluster, instance), 'mode') ?? '""'}`)
    const cause = `${subject} exits on an unknown proxy mode. The ConfigMap ${code('kube-proxy')} has ${mode}.`
    return fault(cause, readLog(context, instance))
  }
  const path = /(?:open|stat) (\/\S+): no such file/.exec(error)?.[1]
  const hint = path && findFile(instance.node, path) ? ' The node has that file; check the pod’s volumes.' : ''
  return fault(`${subject} exits: ${code(error)}${hint}`, readLog(context, instance))
}

/** For a pod that has no container yet, or whose container runs something else. */
function stuckFault(
  context: Context,
  instance: PlacedInstance,
  since: number,
  container: Container | undefined,
): Verdict {
  const { node, manifest } = instance
  const subject = subjectOf(instance)
  const kubelet = kubeletInstance(node)
  if (manifest) {
    const settings = settingsOf(context.cluster, kubelet)
    const folder = staticPodPathOf(context.cluster, kubelet)
    if (folder !== folderOf(node))
      return down(
        since,
        `The kubelet on ${node.spec.name} does not read ${code(folderOf(node))}: its ${code('staticPodPath')} is ${folder ? code(folder) : 'not set'}.`,
        step(
          'Check the kubelet’s configuration',
          onNode(node, 'grep', 'staticPodPath', valueOf(settings, '--config') ?? '/var/lib/kubelet/config.yaml'),
        ),
      )
  } else {
    const cutOff = faultOf(context.verdictOf(kubelet))
    if (cutOff) return causedBy(kubelet, cutOff, 'down', 'not running')
  }
  if (container?.state === 'running') {
    const cause = `The container of ${subject} runs ${code(container.command[0] ?? '')} from ${code(container.config.image)}, but the component has not started.`
    return context.now - container.startedAt < 30_000 ? 'starting' : down(since, cause, readLog(context, instance))
  }
  const error = loggedError(context, instance, since) ?? workerError(instance)
  // After a repair, the time without a container counts from the manifest's change.
  if (manifest && context.now - node.manifests.changedAt < 10_000) return 'starting'
  const cause = `The kubelet has not started ${subject}${error ? `: ${code(error)}` : '.'}`
  return unlessStarting(context, error ? 20_000 : 60_000, down(since, cause, askKubelet(instance)))
}

/** What the kubelet last logged about the pod. Unlike an Event, this needs no API. */
function loggedError({ cluster }: Context, instance: PlacedInstance, since: number): string | undefined {
  const about = `pod="${podKey(instance)}"`
  const lines = logOf(cluster, kubeletInstance(instance.node))
  const line = lines.findLast(
    ({ time, text }) => time >= since && text.includes(about) && /^"(Volume|Pod admission)/.test(text),
  )
  return line && errorText(line).replace('Volume operation failed: ', '')
}

export function probeFault(context: Context, instance: PlacedInstance): ComponentFault | undefined {
  const probe = instance.node.machine
    .process('kubelet')
    ?.view('probes')
    ?.find(
      ({ pod, result, run, lastOutput }) =>
        pod === podKey(instance) && result.toLowerCase() !== 'success' && lastOutput && run >= 3,
    )
  const startedAt = containersOf(instance)[0]?.startedAt ?? context.now
  if (!probe || (probe.lastAt ?? 0) - Math.max(startedAt, context.disturbedAt) < 20_000) return undefined
  const cause = `${subjectOf(instance)} fails its ${probe.type} probe: ${code(probe.lastOutput.replace(/^Get ".*?": /, ''))}`
  const next = instance.manifest
    ? step(
        'Compare its ports and probes',
        onNode(instance.node, 'grep', '-iE', 'port|probe|listen', `${folderOf(instance.node)}/${instance.manifest}`),
      )
    : askKubelet(instance)
  const port = valueOf(flagsOf(instance), '--secure-port')
  const hasMoved = port !== undefined && probe.lastOutput.includes('refused') && !probe.lastOutput.includes(`:${port}`)
  const fault = degraded(
    startedAt,
    hasMoved ? `${cause} It has ${code(`--secure-port=${port}`)}.` : cause,
    next,
    'not ready',
  )
  // A static pod's clients connect to it whether or not it is ready.
  const isReached = instance.manifest && !(instance.component === 'api-server' && hasMoved && port !== '6443')
  return isReached ? { ...fault, extent: 'probe' } : fault
}
