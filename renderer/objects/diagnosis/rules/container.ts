import type { Container, ContainerStatus } from '../../../../main/api/generated/types.ts'
import { buildCommand } from '../../../shared/commands/build-command.ts'
import { lastSeen } from '../../../shared/api/events.ts'
import { code, eventEvidence, evidence, kubectl, type Finding } from '../diagnosis.ts'
import type { Snapshot, Stored } from '../snapshot.ts'

interface Subject {
  readonly pod: Stored<'Pod'>
  readonly spec: Container
  readonly status: ContainerStatus
  readonly snapshot: Snapshot
  /** "Container `web`" or "Init container `setup`". */
  readonly title: string
  readonly event: (reason: RegExp, message?: RegExp) => Stored<'Event'> | undefined
}

/** A crash-looping container runs briefly between crashes; its diagnosis should not flicker. */
const stableAfterSeconds = 30

export function diagnoseContainers(pod: Stored<'Pod'>, snapshot: Snapshot): Finding | undefined {
  const groups = [
    ['Init container', pod.spec?.initContainers, pod.status?.initContainerStatuses],
    ['Container', pod.spec?.containers, pod.status?.containerStatuses],
  ] as const
  for (const [label, specs, statuses] of groups) {
    for (const status of statuses ?? []) {
      const spec = specs?.find(({ name }) => name === status.name)
      if (!spec) continue
      const event: Subject['event'] = (reason, message = /^/) =>
        snapshot
          .events(pod, reason)
          .find((each) => each.involvedObject.fieldPath?.endsWith(`{${spec.name}}`) && message.test(each.message ?? ''))
      const subject = { pod, spec, status, snapshot, event, title: `${label} ${code(spec.name)}` }
      const finding = imageFailure(subject) ?? creationFailure(subject) ?? crash(subject) ?? probeFailure(subject)
      if (finding) return finding
    }
  }
  return undefined
}

/** The phrase that the runtime adds to a pull error caused by the simulation, not by a registry. */
export const notInCatalogue = "is not in Orrery's offline catalogue"

const pullCauses: readonly (readonly [RegExp, string])[] = [
  [/InvalidImageName/, 'its name is not a valid image reference'],
  [/ErrImageNeverPull/, 'imagePullPolicy is Never and the node does not have it'],
  [/this tag is not in Orrery/, `its tag is wrong, or ${notInCatalogue}`],
  [/this image is not in Orrery/, `it ${notInCatalogue}`],
  [/429 Too Many Requests/, "the registry's rate limit was exceeded"],
  [/no match for platform/, 'it is not built for linux/amd64'],
  [/unexpected commit digest|short read|failed to extract layer/, 'the registry sent a corrupt layer'],
  [/repository does not exist/, 'the repository does not exist or needs credentials'],
  [/not found|manifest unknown/i, 'the registry has no such name or tag'],
  [/unauthorized|forbidden|denied|no basic auth/i, 'the registry refuses access'],
  [/no such host|dial tcp|i\/o timeout/, 'the node cannot reach the registry'],
]

const registryAddons = [
  [5000, 'registry'],
  [5001, 'private-registry'],
] as const

function imageFailure({ pod, spec, status, event, snapshot }: Subject): Finding | undefined {
  const { reason = '', message } = status.state?.waiting ?? {}
  if (!reason.includes('Image')) return undefined
  const pull = /^(ErrImagePull|ImagePullBackOff)$/.test(reason)
  const failed = pull ? event(/^Failed$/, /^Failed to pull/) : undefined
  // Events are rate-limited, so the container's state has the newer error.
  const error = message?.includes('rpc error') ? message : (failed?.message ?? message)
  const why = pullCauses.find(([pattern]) => pattern.test(`${reason} ${error}`))?.[1]
  return {
    // The kubelet alternates between ErrImagePull and ImagePullBackOff, so report one stable reason.
    reason: pull ? 'ImagePullBackOff' : reason,
    cause: `Image ${code(spec.image)} cannot be pulled${why ? `: ${why}` : ''}.`,
    evidence: [
      ...(failed ? eventEvidence(failed) : evidence('Container state', message ?? reason)),
      ...eventEvidence(snapshot.events(pod, /^FailedToRetrieveImagePullSecret$/)[0]),
    ],
    next: editImage(pod, snapshot),
    image: pull ? spec.image : undefined,
    addon: registryAddons.find(([port]) => error?.includes(`127.0.0.1:${port}: connect: connection refused`))?.[1],
  }
}

/** A change to a controller's pod is lost with that pod, so the fix belongs in the template. */
function editImage(pod: Stored<'Pod'>, snapshot: Snapshot): Finding['next'] {
  const { namespace, ownerReferences: [owner] = [] } = pod.metadata
  if (owner?.kind !== 'ReplicaSet' && owner?.kind !== 'StatefulSet' && owner?.kind !== 'DaemonSet')
    return kubectl('describe', pod, 'Check the image name, tag and pull policy')
  const controller = snapshot.get(owner.kind, owner.name, namespace)
  const parent = controller?.metadata.ownerReferences?.find(({ kind }) => kind === 'Deployment')
  const workload = (parent && snapshot.get('Deployment', parent.name, namespace)) ?? controller
  return kubectl('edit', workload ?? pod, 'Correct the image in the pod template')
}

function creationFailure({ pod, status, title }: Subject): Finding | undefined {
  const { reason = '', message = '' } = status.state?.waiting ?? {}
  if (!reason.startsWith('CreateContainer')) return undefined
  const finding = (why: string, next = kubectl('get', pod, 'Check the container spec', { '-o': 'yaml' })): Finding => ({
    reason,
    cause: `${title} cannot be created: ${why}.`,
    evidence: evidence('Container state', message || reason),
    next,
  })
  const [, key, kind = '', name = ''] = /couldn't find key (\S+) in (ConfigMap|Secret) [^/]+\/(\S+)/.exec(message) ?? []
  if (key) {
    const command = buildCommand('kubectl describe', [kind.toLowerCase(), name], { '-n': pod.metadata.namespace })
    return finding(`${kind} ${code(name)} has no key ${code(key)}`, { purpose: 'List the keys it has', command })
  }
  if (message.includes('will run as root')) return finding('runAsNonRoot is set, but its image runs as root')
  if (message.includes('no command specified')) return finding('neither the pod nor the image specifies a command')
  return finding(message || 'its configuration is invalid')
}

export const exitMeanings: Readonly<Record<number, string>> = {
  126: ' (command not executable)',
  127: ' (command not found)',
  137: ' (SIGKILL)',
  139: ' (segmentation fault)',
  143: ' (SIGTERM)',
}

function crash({ pod, spec, status, title, event, snapshot }: Subject): Finding | undefined {
  const { running, terminated, waiting } = status.state ?? {}
  const exit = terminated ?? status.lastState?.terminated
  if (!exit || exit.reason === 'RestartingAllContainers') return undefined
  if (running && (status.restartCount < 2 || snapshot.secondsSince(running.startedAt) > stableAfterSeconds))
    return undefined
  const policy = spec.restartPolicy ?? (pod.spec?.initContainers?.includes(spec) ? undefined : pod.spec?.restartPolicy)
  if (terminated?.exitCode === 0 && (policy !== 'Always' || pod.status?.phase === 'Failed')) return undefined

  const { name, namespace = '' } = pod.metadata
  const log = { namespace, pod: name, container: spec.name, previous: !terminated, restarts: status.restartCount }
  const facts = [
    ...evidence(
      'Last termination',
      `${exit.reason ?? 'Terminated'}, exit code ${exit.exitCode}, restart count ${status.restartCount}`,
    ),
    ...evidence('Termination message', exit.message),
  ]
  const finding = (reason: string, what: string, next: Finding['next'], more: Finding['evidence'] = []): Finding => ({
    reason,
    cause: `${title} ${what}.`,
    evidence: [...more, ...facts],
    log,
    next,
  })
  // Events outlive the run that caused them. Repeats are rate-limited, so allow for a late last report.
  const recent = (found: Stored<'Event'> | undefined): boolean =>
    !!found && !(Date.parse(lastSeen(found) ?? '') < Date.parse(exit.startedAt ?? '') - 600_000)

  if (exit.reason === 'OOMKilled') {
    const limit = spec.resources?.limits?.['memory']
    const what = limit
      ? `was killed for exceeding its memory limit of ${code(limit)}`
      : 'has no memory limit and was killed when its node ran out of memory'
    return finding('OOMKilled', what, kubectl('describe', pod, 'Check the memory requests and limits'))
  }
  if (exit.reason === 'StartError' || exit.reason === 'ContainerCannotRun') {
    const missing = /exec: "([^"]+)".*(not found|no such file)/.exec(exit.message ?? '')?.[1]
    const why = missing ? `its image has no executable ${code(missing)}` : 'the runtime cannot run its command'
    return {
      ...finding('StartError', `cannot start: ${why}`, kubectl('describe', pod, 'Check the command and arguments')),
      log: undefined,
    }
  }
  const hook = event(/^FailedPostStartHook$/)
  if (recent(hook) || waiting?.reason === 'PostStartHookError') {
    const next = kubectl('get', pod, 'Check lifecycle.postStart', { '-o': 'yaml' })
    return finding('PostStartHookError', 'is killed because its postStart hook fails', next, eventEvidence(hook))
  }
  const killing = event(/^Killing$/, /failed (liveness|startup) probe/)
  if (recent(killing)) {
    const probe = killing?.message?.includes('failed liveness') ? 'Liveness' : 'Startup'
    return finding(
      `${probe} probe failed`,
      `is killed by the kubelet because its ${probe.toLowerCase()} probe fails`,
      kubectl('describe', pod, 'Compare the probe with what the container serves'),
      eventEvidence(event(/^Unhealthy$/, new RegExp(`^${probe}`)) ?? killing),
    )
  }
  const looping = status.restartCount > 0 && pod.status?.phase !== 'Failed'
  if (exit.exitCode === 0) {
    const next = kubectl('describe', pod, 'Check the command: it must keep running, or belongs in a Job')
    return finding(
      looping ? 'CrashLoopBackOff' : 'Completed',
      'exits with code 0, and the restart policy starts it again each time',
      next,
    )
  }
  return finding(
    looping ? 'CrashLoopBackOff' : 'Error',
    `${looping ? 'keeps exiting' : 'exited'} with code ${exit.exitCode}${exitMeanings[exit.exitCode] ?? ''}`,
    {
      purpose: 'Read the log of the run that failed',
      command: buildCommand('kubectl logs', [name], { '-n': namespace, '-c': spec.name, '--previous': log.previous }),
    },
  )
}

function probeFailure({ pod, spec, status, title, event, snapshot }: Subject): Finding | undefined {
  if (!status.state?.running || status.ready) return undefined
  const [label, probe] = status.started === false ? ['Startup', spec.startupProbe] : ['Readiness', spec.readinessProbe]
  if (!probe) return undefined
  // Allows for probe failures while the container starts.
  const attempts = label === 'Startup' ? (probe.failureThreshold ?? 3) : 1
  const allowed = (probe.initialDelaySeconds ?? 0) + attempts * (probe.periodSeconds ?? 10) + 2
  if (snapshot.secondsSince(status.state.running.startedAt) < allowed) return undefined
  const { httpGet, tcpSocket, grpc, exec } = probe
  const target = httpGet
    ? `GET ${httpGet.path} on port ${httpGet.port}`
    : (exec?.command?.join(' ') ?? `port ${(tcpSocket ?? grpc)?.port}`)
  return {
    reason: `${label} probe failed`,
    cause: `${title} runs, but its ${label.toLowerCase()} probe fails, so Services send it no traffic.`,
    evidence: [...evidence(`${label} probe`, target), ...eventEvidence(event(/^Unhealthy$/, new RegExp(`^${label}`)))],
    next: kubectl('describe', pod, 'Compare the probe with what the container serves'),
  }
}
