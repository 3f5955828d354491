import type {
  Container,
  ContainerPort,
  ContainerStatus,
  Pod,
  Probe,
  VolumeMount,
} from '../../../../../main/api/generated/types.ts'
import type { ApiObject } from '../../../../../main/explain/objects/object.ts'
import { counted } from '../../../../../main/text/number.ts'
import { handlerText } from '../../../parts/container-text.ts'
import { facts, type FactDeclarations, type Section } from '../../../parts/section.ts'
import { age, chips, identifier, inline, labelChips, lines, time, words, type Value } from '../../../parts/value.ts'
import { containerStatesOf } from '../../facts.ts'
import type { OverviewContext } from '../overview.ts'
import { environmentValue } from './environment.ts'

function probeValue(probe: Probe | undefined): Value {
  if (!probe) return undefined
  const {
    initialDelaySeconds = 0,
    periodSeconds = 10,
    timeoutSeconds = 1,
    failureThreshold = 3,
    successThreshold = 1,
  } = probe
  const timing = `Delay ${initialDelaySeconds}s, period ${periodSeconds}s, timeout ${timeoutSeconds}s.`
  return lines([
    handlerText(probe),
    words(`${timing} Fails after ${failureThreshold}, passes after ${successThreshold}.`),
  ])
}

function statusFacts(status: ContainerStatus | undefined): FactDeclarations {
  const { running, terminated } = status?.state ?? {}
  const last = status?.lastState?.terminated
  const field = '/status.containerStatuses'
  return {
    Started: [`${field}.state.running.startedAt`, time((running ?? terminated)?.startedAt)],
    Finished: [`${field}.state.terminated.finishedAt`, time(terminated?.finishedAt)],
    'Last state': [
      `${field}.lastState`,
      last &&
        lines([
          words(`${last.reason ?? 'Terminated'}, exit code ${last.exitCode}`),
          inline(words('ran from'), age(last.startedAt), words('to'), age(last.finishedAt)),
        ]),
    ],
    'Container ID': [`${field}.containerID`, identifier(status?.containerID)],
    'Image ID': [`${field}.imageID`, identifier(status?.imageID)],
  }
}

const portText = ({ name, containerPort, protocol = 'TCP', hostPort }: ContainerPort): string =>
  [name, `${containerPort}/${protocol}`, hostPort && `host ${hostPort}`].filter(Boolean).join(' ')

const mountValue = ({ mountPath, name, subPath, readOnly }: VolumeMount): Value =>
  inline(
    mountPath,
    words(`from ${[name, subPath].filter(Boolean).join('/')}, ${readOnly ? 'read-only' : 'read-write'}`),
  )

const groups = [
  ['initContainers', 'initContainerStatuses', 'Init container'],
  ['containers', 'containerStatuses', 'Container'],
  ['ephemeralContainers', 'ephemeralContainerStatuses', 'Ephemeral container'],
] as const

export function containerSections(pod: ApiObject & Pod, specPath: string, context: OverviewContext): Section[] {
  const states = pod.status ? containerStatesOf(pod) : []
  return groups.flatMap(([list, statuses, noun]) =>
    (pod.spec?.[list] ?? []).map((container: Container) => {
      const state = states.find(({ name }) => name === container.name)
      const isSidecar = list === 'initContainers' && container.restartPolicy === 'Always'
      return facts(
        `${isSidecar ? 'Sidecar' : noun} ${container.name}`,
        container,
        {
          State: [
            state ? `/status.${statuses}.state` : '',
            state && words(`${state.sentence} · ${counted(state.restarts, 'restart')}`, state.mark),
          ],
          Image: 'image',
          'Pull policy': 'imagePullPolicy',
          Command: 'command',
          Arguments: 'args',
          'Working directory': 'workingDir',
          Ports: ['ports', chips(container.ports?.map(portText))],
          Requests: ['resources.requests', labelChips(container.resources?.requests) ?? words('None')],
          Limits: ['resources.limits', labelChips(container.resources?.limits) ?? words('None')],
          'Startup probe': ['startupProbe', probeValue(container.startupProbe)],
          'Readiness probe': ['readinessProbe', probeValue(container.readinessProbe)],
          'Liveness probe': ['livenessProbe', probeValue(container.livenessProbe)],
          Environment: ['env', environmentValue(container, pod, context)],
          Mounts: ['volumeMounts', lines(container.volumeMounts?.map(mountValue))],
          'Lifecycle hooks': 'lifecycle',
          'Resize policy': 'resizePolicy',
          'Security context': 'securityContext',
          ...(pod.status && statusFacts(pod.status[statuses]?.find(({ name }) => name === container.name))),
        },
        { field: `${specPath}.${list}` },
      )
    }),
  )
}
