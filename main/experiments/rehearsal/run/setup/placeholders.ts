import type { RehearsalObject } from '../../../../../preload/contract/rehearsal.ts'
import { setEndpointDelay } from '../../../../api/client/endpoint-delay.ts'
import type { Container, Pod, Service } from '../../../../api/generated/types.ts'
import { podKind } from '../../../../api/kinds/core/pod/pod.ts'
import { serviceKind } from '../../../../api/kinds/core/service/service.ts'
import { matchesLabels } from '../../../../api/machinery/labels.ts'
import { bundledCatalogue } from '../../../../node/runtime/images/bundled-catalogue.ts'
import type { ImageManifest } from '../../../../node/runtime/images/image.ts'
import { canonicalReference, parseReference } from '../../../../node/runtime/images/reference.ts'
import { placeholderImage } from '../../../../node/runtime/images/remote/foreign-image.ts'
import { setSubstitution, type Substitute } from '../../../../node/runtime/substitution.ts'
import { refuseCommand } from '../../../../programs/servers/placeholder.ts'
import { assumptionsFor } from '../../input/input.ts'
import { containersOf, listOf, templateOf } from '../../input/objects.ts'
import { targetPortOf } from '../../input/targets.ts'
import { checkedPortsOf, containerOnPort, runningContainersOf, selects } from '../../input/workloads.ts'
import type { Stage } from '../observe/stage.ts'
import { waitSecondsOf } from './hook-time.ts'
import { placeholderApp } from './placeholder-app.ts'

/** These make and serve endpoints. Every other watcher of them is a proxy or a name server. */
const undelayed = ['kube-controller-manager', 'kube-apiserver']

/** Gives each watcher of endpoints its own delay from the assumed range. */
export function delayEndpoints({ cluster: { kernel }, run }: Stage): void {
  const { min, max } = run.assumptions.propagationSeconds
  const random = kernel.random.stream('rehearsal/propagation')
  setEndpointDelay(kernel, (process) => (undelayed.includes(process) ? 0 : 1000 * (min + random.float() * (max - min))))
}

/** Runs the containers of `objects` as placeholders. Their pods keep the images and commands that the user wrote. */
export function usePlaceholders(stage: Stage, objects: readonly RehearsalObject[]): void {
  const pods = objects.flatMap((object) => {
    const job = (object.spec as { jobTemplate?: RehearsalObject } | undefined)?.jobTemplate
    const { metadata, spec } = templateOf(job ?? object)
    return spec ? [{ namespace: object.metadata.namespace, labels: metadata?.labels, spec }] : []
  })
  const names = new Set(pods.flatMap(({ spec }) => containersOf(spec).map(({ image }) => canonical(image))))
  const images = new Map<string, ImageManifest>()
  const imageOf = (given: string): ImageManifest | undefined => {
    const name = canonical(given)
    const reference = names.has(name) && !images.has(name) && parseReference(name)
    if (reference) images.set(name, placeholderImage(bundledCatalogue(), reference))
    return images.get(name)
  }
  const preloaded = stage.cluster.images.registries.preloaded.map(canonical)
  setSubstitution(stage.cluster.kernel, {
    // The cluster's own pods still need the real one.
    imageFor: (name) => (preloaded.includes(canonical(name)) ? undefined : imageOf(name)),
    substituteFor({ namespace, name, uid }, config) {
      const pod = stage.objects.get<Pod>(podKind, namespace, name)
      if (!pod?.spec) return undefined
      const container = containersOf(pod.spec).find((each) => each.name === config.name)
      const isUsers = pods.some(
        (each) => each.namespace === namespace && matchesLabels(each.labels, pod.metadata.labels),
      )
      const image = isUsers && container?.image !== undefined ? imageOf(container.image) : undefined
      if (!image || !container) return undefined
      stage.owners.set(uid, stage.ownerOf(pod))
      return substituteOf(stage, pod, container, image, config.runsToCompletion === true)
    },
  })
}

/** Returns '' for an invalid name. */
function canonical(image: unknown): string {
  const reference = typeof image === 'string' && parseReference(image)
  return reference ? canonicalReference(reference) : ''
}

function substituteOf(stage: Stage, pod: Pod, container: Container, image: ImageManifest, isTask: boolean): Substitute {
  const owner = stage.ownerOf(pod)
  const [namespace = '', kind = '', name = ''] = owner.split('/')
  const app = assumptionsFor(stage.run.assumptions, { namespace, kind, name })
  const { preStop, postStart } = container.lifecycle ?? {}
  const where = `container ${container.name} of ${kind} ${name}`
  if (isTask) stage.assume('Init containers and Jobs succeed at once.')
  if (preStop?.httpGet) {
    stage.assume(`The httpGet preStop hook of ${where} returns at once.`)
    stage.unknownHooks.set(owner, 'httpGet')
  }
  if ([container.readinessProbe, container.livenessProbe, container.startupProbe].some((probe) => probe?.exec))
    stage.assume('An exec probe succeeds while its container listens.')
  // Variables are expanded in a probe's command, but not in a hook's.
  const isSame = (a: readonly string[], b: readonly string[] | undefined): boolean => a.join('\0') === b?.join('\0')
  let isListening = false
  return {
    image,
    program(context) {
      if (context.fromExecSession) return refuseCommand(context)
      if (!context.isMain) {
        const seconds = waitSecondsOf(context.argv)
        const when = seconds === undefined ? 'at once' : `after ${seconds} s`
        stage.assume(`The command ${context.argv[0]} in the preStop hook of ${where} succeeds ${when}.`)
        if (seconds !== undefined) return context.sleep(seconds * 1000).then(() => 0)
        stage.unknownHooks.set(owner, context.argv[0]!)
        return 0
      }
      if (isTask) return 0
      stage.listeningAt = Math.max(stage.listeningAt, stage.elapsedMs + app.startupSeconds * 1000)
      return placeholderApp(
        context,
        app,
        portsOf(stage, pod, container),
        (now) => (isListening = now),
        (port) =>
          stage.assume(
            `Port ${port} of ${where} was already in use, and the application is assumed to start without it.`,
          ),
      )
    },
    exitCodeOf(command) {
      if (isSame(command, preStop?.exec?.command)) return undefined
      return isListening || isSame(command, postStart?.exec?.command) ? 0 : 1
    },
  }
}

/** Every TCP port that the pod declares, probes or has a Service for belongs to one of its containers. */
function portsOf({ objects }: Stage, { metadata, spec }: Pod, container: Container): number[] {
  const services = objects
    .list<Service>(serviceKind, metadata.namespace)
    .filter((each) => selects(each, metadata.labels))
  const ports = [
    ...runningContainersOf(spec!).flatMap((each) => [
      ...listOf(each.ports).flatMap(({ protocol, containerPort }) => (protocol === 'TCP' ? [containerPort] : [])),
      ...checkedPortsOf(each),
    ]),
    ...services.flatMap((service) => listOf(service.spec?.ports).map(targetPortOf)),
  ]
  return [...new Set(ports)].filter(
    (port): port is number => typeof port === 'number' && containerOnPort(spec!, port)?.name === container.name,
  )
}
