import type { Container } from '../../../../node/runtime/container.ts'
import { bootedAt, folderOf, timeOf } from '../facts/cluster.ts'
import { kubectl, kubeletLogAbout, onNode } from '../facts/commands.ts'
import { findFile } from '../facts/files.ts'
import { containersOf, kubeletInstance, runningProcess, type PlacedInstance } from '../facts/instances.ts'
import { containerLines, errorText } from '../facts/logs.ts'
import { settingsOf, staticPodPathOf, valueOf } from '../facts/settings.ts'
import {
  askKubelet,
  code,
  down,
  faultOf,
  readLog,
  step,
  stoppedAt,
  subjectOf,
  unlessStarting,
  quoting,
  stoppedBy,
  type HealthContext,
  type HealthVerdict,
  type Fault,
  type Quote,
} from './fault.ts'
import { kubeletFault } from './node.ts'
import { heldKubeletFault } from './stopped.ts'
import { componentDeclarations } from '../../../../../preload/contract/components.ts'
import { nearestName } from '../../../../api/machinery/nearest-name.ts'
import { prose, type Prose } from '../../../../text/marked-text.ts'
import { runEnd } from '../../../diagnosis/judges/container.ts'
import { isField } from '../facts/file-fields.ts'
import { nodeFile, systemObject } from '../facts/sources.ts'
import { blameExit, blameLostFlag, blameOn, checkedAtExit, failureSince } from './exit-causes.ts'
import {
  blamed,
  findPlaces,
  findSetting,
  flagPlace,
  nearestPath,
  suggestion,
  suspectsOf,
  titleOf,
  type Blame,
} from './places.ts'
import { probeFault } from './probes.ts'
import { withRestart } from './reread.ts'
import { podFailure, workerOf } from '../facts/pod-workers.ts'

/** A container that exits sooner has failed to start. */
const startMs = 2_000

/**
 * Whether the instance's container runs. `dependencyFault` explains a container that ran for a while, since a
 * component exits, or fails its liveness probe, when what it needs is down.
 */
export function containerFault(
  context: HealthContext,
  instance: PlacedInstance,
  dependencyFault: () => HealthVerdict,
): HealthVerdict {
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
  if (supervisor) return supervisor === 'starting' ? supervisor : stoppedBy(kubelet, supervisor)
  const waiting = heldKubeletFault(instance, since) ?? pullFault(context, instance, since)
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

function manifestFault(instance: PlacedInstance, manifest: string, since: number): Fault {
  const { node } = instance
  const target = nodeFile(node, `${folderOf(node)}/${manifest}`)
  const error = node.manifests.errorOf(manifest)
  const [cause, next] = error
    ? [
        prose`The manifest ${titleOf({ target })} is invalid: ${code(error.message)}`,
        step('Read the kubelet’s log', kubeletLogAbout(node, 'manifest')),
      ]
    : [
        prose`The manifest ${code(target.path)} is missing on ${code(node.spec.name)}, so the kubelet does not run that static pod.`,
        step('List the manifests of the static pods', onNode(node, 'ls', folderOf(node))),
      ]
  return { ...down('cannot-start', since, cause, next), suspects: [{ target }] }
}

function pullFault(context: HealthContext, instance: PlacedInstance, since: number): Fault | undefined {
  const failure = containersOf(instance).length === 0 && podFailure(context, instance, 'pull')
  if (!failure) return undefined
  const image = code(instance.pod?.spec?.containers[0]?.image ?? '')
  const cause = prose`${subjectOf(instance)} cannot start, because its image ${image} cannot be pulled.${suggestion(failure.similar?.[0])}`
  const suspects = suspectsOf(findSetting(context, instance, 'spec.containers[0].image'))
  return { ...down('image', since, cause, askKubelet(instance)), suspects }
}

/** A container that does not run the component's binary. */
function blameCommand(context: HealthContext, instance: PlacedInstance): Blame | undefined {
  if (instance.manifest && instance.pod?.spec?.hostNetwork !== true)
    return blameOn(flagPlace(context, instance, 'spec.hostNetwork'), ', but the component needs the node’s network.')
  const place = findSetting(context, instance, 'spec.containers[0].command[0]')
  const { process } = componentDeclarations[instance.component]
  const name = place?.value.split('/').at(-1)
  if (name !== process) return blameOn(place, prose`, but the command must be ${code(process)}.`)
  const image = findSetting(context, instance, 'spec.containers[0].image')
  return image?.value.includes(process)
    ? undefined
    : blameOn(image, prose`, which is not an image of ${code(process)}.`)
}

const blameMemory = (context: HealthContext, instance: PlacedInstance): Blame | undefined =>
  blameOn(
    findSetting(context, instance, 'spec.containers[0].resources.limits.memory'),
    ', which is less memory than the component needs.',
  )

function exitFault(context: HealthContext, instance: PlacedInstance, container: Container, since: number): Fault {
  const { reason, message, exitCode, config, log, startedAt, finishedAt, stopping } = container
  const subject = subjectOf(instance)
  const isShort = !startedAt || finishedAt - startedAt < startMs
  const summary = config.attempt > 0 && isShort ? 'crash-looping' : undefined
  const fault = (cause: Prose | Quote, next: Fault['next']): Fault => down('exits', since, cause, next, summary)
  const inspect = step(
    'Inspect the container',
    instance.manifest
      ? {
          node: instance.node.spec.name,
          script: `crictl inspect $(crictl ps -a -l -q --name ${instance.process}) | grep -E "exitCode|reason|message"`,
        }
      : kubectl('describe', 'pod', instance.podName!),
  )
  const end = runEnd(container, stopping ? ['stopped'] : [])
  if (end === 'out-of-memory')
    return blamed(
      {
        ...fault(prose`${subject} ran out of memory and was killed (${code(reason)}).`, inspect),
        code: 'out-of-memory',
      },
      blameMemory(context, instance),
    )
  const lines = containerLines(log).filter(({ time }) => finishedAt - time < startMs)
  if (end === 'not-started')
    return blamed(
      {
        ...fault(quoting(prose`${subject} cannot start`, message.replace(/^.*(?=exec: )/, '')), inspect),
        code: 'cannot-start',
      },
      blameCommand(context, instance),
      ['the component’s image is on the node', 'the component’s volumes are mounted'],
    )
  const failure = failureSince(instance, startedAt)
  const line = lines.findLast(({ level }) => level === 'error') ?? (isShort ? lines.at(-1) : undefined)
  if (!line || end === 'stopped')
    return fault(
      prose`${subject} was ${stopping ? 'stopped' : 'killed'} (exit code ${exitCode}). The kubelet will restart it after a back-off delay.`,
      inspect,
    )
  const error = errorText(line).replace(/^Error: /, '')
  if (failure?.cause?.reason === 'lost-lease')
    return fault(
      prose`${subject} could not renew its leader Lease, so it exited. The kubelet will restart it after a back-off delay.`,
      readLog(context, instance),
    )
  const symptom = fault(quoting(prose`${subject} has exited`, error), readLog(context, instance))
  return blamed(
    symptom,
    blameExit(context, instance, failure) ?? (failure ? undefined : blameCommand(context, instance)),
    checkedAtExit,
  )
}

/** For a pod that has no container yet, or whose container runs something else. */
function stuckFault(
  context: HealthContext,
  instance: PlacedInstance,
  since: number,
  container: Container | undefined,
): HealthVerdict {
  const { node, manifest } = instance
  const subject = subjectOf(instance)
  const found = kubeletInstance(node)
  const kubelet = { ...found, asOf: runningProcess(found)?.startedAt }
  if (manifest) {
    const settings = settingsOf(context.cluster, kubelet)
    const folder = staticPodPathOf(context.cluster, kubelet)
    if (folder !== folderOf(node)) {
      const cause = prose`The kubelet on ${code(node.spec.name)} does not read the manifests in ${code(folderOf(node))}, because its ${code('staticPodPath')} is ${folder ? code(folder) : 'not set'}.`
      const config = valueOf(settings, '--config') ?? '/var/lib/kubelet/config.yaml'
      const next = step('Check the kubelet’s configuration', onNode(node, 'grep', 'staticPodPath', config))
      const place = findSetting(context, kubelet, '--pod-manifest-path', 'staticPodPath')
      const suspects = [place?.suspect ?? { target: nodeFile(node, config), field: 'staticPodPath' }]
      const lost = valueOf(settings, '--config') ? undefined : blameLostFlag(context, kubelet, '--config')
      if (lost) return blamed(down('wrong-setting', since, cause, next), lost)
      return withRestart(context, kubelet, {
        ...down('wrong-setting', since, cause, next),
        id: `static-pods/${node.spec.name}`,
        suspects,
        wanted: folderOf(node),
      })
    }
  } else {
    const cutOff = faultOf(context.verdictOf(kubelet))
    if (cutOff) return stoppedBy(kubelet, cutOff)
  }
  if (container?.state === 'running') {
    const [program = ''] = container.command
    const { image } = container.config
    const cause = prose`The container of ${subject} runs ${code(program)} from ${code(image)}, but the component has not started.`
    const symptom = { ...down('cannot-start', since, cause, readLog(context, instance)), values: [program, image] }
    return context.now - container.startedAt < 30_000
      ? 'starting'
      : blamed(symptom, blameCommand(context, instance), ['the component’s container is running'])
  }
  const worker = workerOf(instance)
  const error = worker?.obstacle ?? worker?.lastError
  // After a repair, the time without a container counts from the manifest's change.
  if (manifest && context.now - node.manifests.changedAt < 10_000) return 'starting'
  const cause = quoting(prose`The kubelet has not started ${subject}`, error)
  const blame = blameSetup(context, instance) ?? blameRequests(context, instance)
  const fault = blamed(down('cannot-start', since, cause, askKubelet(instance)), blame, [
    'the kubelet and the container runtime are running',
    'no image pull has failed',
  ])
  return unlessStarting(context, error ? 20_000 : 60_000, fault)
}

function blameSetup(context: HealthContext, instance: PlacedInstance): Blame | undefined {
  const failure = podFailure(context, instance, 'setup')
  if (failure?.reason === 'missing-object' && failure.kind === 'ConfigMap')
    return {
      headline: prose`ConfigMap ${code(failure.name)} does not exist.`,
      suspects: [{ target: systemObject('ConfigMap', failure.name) }],
    }
  const volumes = instance.pod?.spec?.volumes
  const names = Array.isArray(volumes) ? volumes.map((volume) => volume?.name) : []
  const [mount] = findPlaces(
    context,
    instance,
    (field) => isField(field, 'volumeMounts.name') && !names.includes(field.value),
  )
  if (mount)
    return blameOn(
      mount,
      prose`, but the pod has no volume of that name.${suggestion(nearestName(mount.value, names))}`,
    )
  if (failure?.reason !== 'host-path') return undefined
  const at = `spec.volumes[${names.indexOf(failure.volume ?? '')}].hostPath`
  const [path, type] = [findSetting(context, instance, `${at}.path`), findSetting(context, instance, `${at}.type`)]
  if (!path) return undefined
  if (type && findFile(instance.node, path.value))
    return {
      headline: prose`${type.says}, but ${code(path.value)} is not of that type.`,
      suspects: suspectsOf(type, path),
    }
  const advice = suggestion(nearestPath(instance.node, path.value))
  return {
    headline: prose`${path.says}, but that path does not exist on the node.${advice}`,
    suspects: [path.suspect, { target: nodeFile(instance.node, path.value) }],
  }
}

function blameRequests(context: HealthContext, instance: PlacedInstance): Blame | undefined {
  const resource = workerOf(instance)?.lackingResource
  const place = resource
    ? findSetting(context, instance, `spec.containers[0].resources.requests.${resource}`)
    : undefined
  return blameOn(place, ', which is more than the node has left.')
}
