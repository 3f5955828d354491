/**
 * The only place that reads Kubernetes' messages. It gives a real cluster, the past, and what happened before a restart
 * the typed failures that a running lab's components report themselves.
 */
import type * as Typed from '../../../../preload/contract/object-failure.ts'
import type { ContainerStatus } from '../../../api/generated/types.ts'
import { filterResults } from '../../../api/machinery/scheduler-message.ts'
import { lastSeen } from '../../objects/events.ts'
import type { ApiObject } from '../../objects/object.ts'
import { condition, conditionEvidence, eventEvidence, evidence, reportEvidence, type Evidence } from '../diagnosis.ts'
import { killIn } from '../judges/container.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { logKey } from '../log-path.ts'

export interface FailureSubject {
  readonly object: ApiObject
  readonly snapshot: Snapshot
  readonly container?: string | undefined
}

interface Message {
  readonly text: string
  readonly reason: string
  readonly time: number
  readonly evidence: Evidence[]
}

interface Reader<F> {
  readonly find: (subject: FailureSubject) => Message | undefined
  readonly parse: (message: Message, subject: FailureSubject) => F | undefined
}

type Patterns<T> = readonly (readonly [RegExp, T])[]

const firstMatch = <T>(patterns: Patterns<T>, text: string): T | undefined =>
  patterns.find(([pattern]) => pattern.test(text))?.[1]

function event({ object, snapshot, container }: FailureSubject, reason: RegExp, text = /^/): Message | undefined {
  const found = snapshot
    .events(object, reason)
    .find(
      ({ involvedObject: { fieldPath }, message = '' }) =>
        (!container || fieldPath?.endsWith(`{${container}}`)) && text.test(message),
    )
  if (!found) return undefined
  const time = Date.parse(lastSeen(found) ?? '')
  return { text: found.message ?? '', reason: found.reason ?? '', time, evidence: eventEvidence(found) }
}

function inCondition(object: ApiObject, type: string, status: string): Message | undefined {
  const found = condition(object, type, status)
  return found && { text: found.message ?? '', reason: '', time: 0, evidence: conditionEvidence(found) }
}

function inStatus(
  source: string,
  state: { reason?: string; message?: string } | undefined,
  quote = reportEvidence,
): Message | undefined {
  const { reason = '', message = '' } = state ?? {}
  return state && { text: message, reason, time: 0, evidence: quote(source, message || reason) }
}

function statusOf({ object, container }: FailureSubject): ContainerStatus | undefined {
  const { initContainerStatuses = [], containerStatuses = [] } = (object as Stored<'Pod'>).status ?? {}
  return [...initContainerStatuses, ...containerStatuses].find(({ name }) => name === container)
}

function lastExit(subject: FailureSubject) {
  const status = statusOf(subject)
  return status?.state?.terminated ?? status?.lastState?.terminated
}

function withoutParentheses(text: string): string {
  const shorter = text.replace(/ ?\([^()]*\)/g, '')
  return shorter === text ? text : withoutParentheses(shorter)
}

function limitViolation(text: string): Typed.LimitViolation | undefined {
  const pattern =
    /(?:(min|max)imum (\S+) usage|([\w./-]+) max limit to request ratio) per (\w+) is [^ ]+ +(?:but )?(?:[Nn]o )?(request)?/
  const [found, bound, resource, ratioResource = '', scope = '', request] = pattern.exec(text) ?? []
  if (!found) return undefined
  return {
    reason: 'limit-range',
    scope,
    bound: bound === 'min' || bound === 'max' ? bound : 'maxLimitRequestRatio',
    resource: resource ?? ratioResource,
    side: request ? 'requests' : 'limits',
  }
}

const missingAtAdmission = [
  ['ServiceAccount', /serviceaccount "(.+?)" not found/],
  ['PriorityClass', /no PriorityClass with name (\S+) was found/],
  ['RuntimeClass', /RuntimeClass "(.+?)" not found/],
] as const

export function admissionRefusalIn(text: string): Typed.AdmissionRefusal {
  // A webhook or a policy may say anything, so these come first.
  const [, denying, failing] = /admission webhook "(.+?)" denied|failed calling webhook "(.+?)"/.exec(text) ?? []
  if (denying) return { reason: 'webhook-denied', webhook: denying }
  if (failing) return { reason: 'webhook-failed', webhook: failing }
  const [, prefix, policy] = /(ValidatingAdmissionPolicy|policy) ['"](.+?)['"].* denied request/.exec(text) ?? []
  if (policy) return { reason: 'policy', isMutating: prefix === 'policy', policy }
  const [, full, requested = ''] = /exceeded quota: ([\w.-]+), requested: (\S+),/.exec(text) ?? []
  if (full) return { reason: 'quota-exceeded', quota: full, resources: requested.replace(/=[^,]*/g, '').split(',') }
  const [, quota, unset = ''] = /failed quota: ([\w.-]+): must specify (.*)/.exec(text) ?? []
  if (quota) return { reason: 'quota-unset', quota, resources: unset.replace(/ for: [^;]*/g, '').split(/; |,/) }
  const [, level, checks = ''] = /violates PodSecurity "(.+?)": (.*)/.exec(text) ?? []
  if (level) return { reason: 'pod-security', level, checks: withoutParentheses(checks).split(', ') }
  for (const [kind, pattern] of missingAtAdmission) {
    const name = pattern.exec(text)?.[1]
    if (name) return { reason: 'missing-object', kind, name }
  }
  const field = / is invalid: \[?(\S+): /.exec(text)?.[1]
  return limitViolation(text) ?? (field ? { reason: 'invalid', field } : { reason: 'other' })
}

const refusedKinds: Patterns<string> = [
  [/^create Claim|failed to create PVC/i, 'PersistentVolumeClaim'],
  [/^Error creating job/, 'Job'],
]

const filters: Patterns<readonly [filter: string, detail?: string]> = [
  [/were unschedulable/, ['NodeUnschedulable']],
  [/requested node name/, ['NodeName']],
  [/untolerated taint|had taint/, ['TaintToleration']],
  [/PersistentVolume|persistent ?volume|volume node affinity|free storage|pvc\(s\)/, ['VolumeBinding']],
  [/node affinity|affinity terms conflict/, ['NodeAffinity']],
  [/free ports/, ['NodePorts']],
  [/Too many pods/, ['NodeResourcesFit', 'pods']],
  [/no available disk/, ['VolumeRestrictions']],
  [/max volume count|CSI driver/, ['NodeVolumeLimits']],
  [/volume zone/, ['VolumeZone']],
  [/missing required label/, ['PodTopologySpread', 'label']],
  [/topology spread/, ['PodTopologySpread']],
  [/existing pods anti-affinity/, ['InterPodAffinity', 'other-pods']],
  [/pod anti-affinity/, ['InterPodAffinity', 'anti-affinity']],
  [/pod affinity/, ['InterPodAffinity', 'affinity']],
  [/allocate all claims|resource ?claim|device class/i, ['DynamicResources']],
  [/required features/, ['NodeDeclaredFeatures']],
]

function rejections(message: string): Typed.FilterRejection[] {
  const [, total = '0', results = ''] = /^0\/(\d+) nodes are available: (.*)/s.exec(filterResults(message)) ?? []
  return results.split(/, (?=\d)/).flatMap((result) => {
    const count = Number(/^\d+/.exec(result)?.[0] ?? total)
    const resource = /Insufficient (\S+)/.exec(result)?.[1]
    if (resource) return { filter: 'NodeResourcesFit', detail: resource, count }
    const [filter, detail = ''] = /ReadWriteOncePod/.test(result)
      ? ['VolumeRestrictions']
      : (firstMatch(filters, result) ?? [])
    return filter ? { filter, detail, count } : []
  })
}

function missingData(text: string): Typed.MissingData | undefined {
  const kindOf = (word: string): Typed.MissingData['kind'] => (/secret/i.test(word) ? 'Secret' : 'ConfigMap')
  const [, type, name] = /\b(configmap|secret) "(.+?)" not found/.exec(text) ?? []
  if (type && name) return { reason: 'missing-object', kind: kindOf(type), name }
  const [, key, source] = /couldn't find key (\S+) in (ConfigMap|Secret)/.exec(text) ?? []
  if (key && source) return { reason: 'missing-key', kind: kindOf(source), key }
  const [, owner, item] = /non-existent (config|secret) key: ([\w.-]+)/.exec(text) ?? []
  return owner && item ? { reason: 'missing-key', kind: kindOf(owner), key: item } : undefined
}

function setupFailure({ reason, text }: Message): Typed.SetupFailure {
  if (reason === 'FailedAttachVolume') return { reason: text.startsWith('Multi-Attach') ? 'multi-attach' : 'attach' }
  if (reason === 'FailedPrepareDynamicResources') return { reason: 'devices' }
  if (reason === 'FailedMount' || reason === 'FailedMapVolume') {
    const volume = /for volume "(.+?)"/.exec(text)?.[1]
    return {
      ...(missingData(text) ?? { reason: text.includes('hostPath type check') ? 'host-path' : 'mount' }),
      volume,
    }
  }
  const handler = /no runtime for "(.+?)"/.exec(text)?.[1]
  if (handler) return { reason: 'runtime-handler', handler }
  return { reason: /network/i.test(text) ? 'network' : 'sandbox' }
}

const pullReasons: Patterns<Typed.ImagePullFailure['reason']> = [
  [/this tag is not in Orrery/, 'tag-not-in-catalogue'],
  [/this image is not in Orrery/, 'image-not-in-catalogue'],
  [/429 Too Many Requests/, 'rate-limit'],
  [/no match for platform/, 'platform'],
  [/unexpected commit digest|short read|failed to extract layer/, 'corrupt'],
  [/repository does not exist/, 'no-repository'],
  [/not found|manifest unknown/i, 'not-found'],
  [/unauthorized|forbidden|denied|no basic auth/i, 'denied'],
  [/no such host|dial tcp|i\/o timeout/, 'unreachable'],
]

const startReasons: Patterns<Typed.StartFailure> = [
  [/will run as root/, { reason: 'root-image' }],
  [/breaks non-root policy/, { reason: 'root-user' }],
  [/non-numeric user/, { reason: 'named-user' }],
  [/no command specified/, { reason: 'no-command' }],
]

function startFailure({ text }: Message): Typed.StartFailure {
  const [, quoted, spelled, why = ''] = /(?:exec: "([^"]+)"|executable file `([^`]+)`)(.*)/.exec(text) ?? []
  const command = quoted ?? spelled
  if (command) return { reason: /not found|no such file/i.test(why) ? 'no-executable' : 'not-executable', command }
  return missingData(text) ?? firstMatch(startReasons, text) ?? { reason: 'other' }
}

const probeReasons: Patterns<Typed.ProbeFailure['reason']> = [
  [/couldn't find port|strconv\.Atoi/, 'unknown-port'],
  [/OCI runtime exec failed.*(not found|no such file)/, 'no-executable'],
  [/failed: (Get|dial) .*connection refused|failed to connect service/, 'refused'],
  [/HTTP response to HTTPS client|does not look like a TLS/, 'not-tls'],
  [/failed: (command timed out|timeout:|(Get|dial) .*(deadline exceeded|i\/o timeout))/, 'timeout'],
  [/probe errored|failed: (Get |dial |service unhealthy|error: (this server|health rpc))/, 'other'],
]

const probe = (title: string): Reader<Typed.ProbeFailure> => ({
  find: (subject) => event(subject, /^Unhealthy$/, new RegExp(`^(\\(combined.*?: )?${title}`)),
  parse({ text }) {
    const status = /HTTP probe failed with statuscode: (\d+)/.exec(text)?.[1]
    if (status) return { reason: 'status', status: Number(status) }
    // An exec probe's message is its output.
    return { reason: firstMatch(probeReasons, text) ?? 'exit-code' }
  },
})

const stopReasons: Patterns<string> = [
  [/preempted/, 'Preempting'],
  [/node shutdown/, 'Terminated'],
]

/**
 * Finds why the kubelet stopped a pod. If all containers exited with 0, the reason is only in a condition or an Event.
 */
export function kubeletStop(subject: FailureSubject): Message | undefined {
  const { status } = subject.object as Stored<'Pod'>
  if (status?.phase !== 'Succeeded') return inStatus('Pod status', status, evidence)
  const disruption = condition(subject.object, 'DisruptionTarget', 'True')
  if (disruption?.reason !== 'TerminationByKubelet') return event(subject, /^Evicted$/)
  const text = disruption.message ?? ''
  return { text, reason: firstMatch(stopReasons, text) ?? 'Evicted', time: 0, evidence: conditionEvidence(disruption) }
}

function eviction({ text }: Message): Typed.KubeletEviction | undefined {
  const resource = /low on resource: ([\w-]+)/.exec(text)?.[1]
  if (resource) return { reason: 'node-low', resource }
  const pressure = /had condition: \[?(\w+)/.exec(text)?.[1]
  if (pressure) return { reason: 'node-condition', condition: pressure }
  const volume = /EmptyDir volume "(.+?)"/.exec(text)?.[1]
  if (volume) return { reason: 'volume-limit', volume }
  const container = /^Container (\S+) exceeded/.exec(text)?.[1]
  return /ephemeral/.test(text) ? { reason: 'storage-limit', container } : undefined
}

const provisioningReasons: Patterns<Typed.Failures['provisioning']['reason']> = [
  [/only supports .* access modes/, 'access-mode'],
  [/does not support block volume/, 'volume-mode'],
  [/Selector is not supported/, 'selector'],
  [/ResourceExhausted/, 'capacity'],
]

export function fetchedLog(subject: FailureSubject): ReturnType<typeof inStatus> {
  const { object, container = '', snapshot } = subject
  const lines = snapshot.sources.logs()[logKey(object, container, lastExit(subject)?.exitCode ?? 0)]
  return lines && inStatus('Log', { message: lines.join('\n') }, evidence)
}

/** Repeats of an Event are rate-limited, so its last report may be this much older than the last occurrence. */
const eventLagMs = 600_000

const readers: { readonly [S in Typed.Stage]: Reader<Typed.Failures[S]> } = {
  admission: {
    find: (subject) => inCondition(subject.object, 'ReplicaFailure', 'True') ?? event(subject, /^FailedCreate$/),
    parse: ({ text }) => ({ ...admissionRefusalIn(text), refused: firstMatch(refusedKinds, text) ?? 'Pod' }),
  },
  scheduling: {
    find: ({ object }) => inCondition(object, 'PodScheduled', 'False'),
    parse: ({ text }) => ({ rejections: rejections(text) }),
  },
  setup: {
    find: (subject) =>
      event(
        subject,
        /^(Failed(Mount|AttachVolume|MapVolume|CreatePodSandBox|PrepareDynamicResources)|NetworkNotReady)$/,
      ),
    parse: setupFailure,
  },
  pull: {
    find(subject) {
      const state = inStatus('Container state', statusOf(subject)?.state?.waiting)
      const failed = event(subject, /^Failed$/, /^Failed to pull/)
      // Events are rate-limited, so the container's state has the newer error.
      if (!failed || !state?.text.includes('rpc error')) return failed ?? state
      return { ...failed, text: `${/^Failed to pull image ".+?"/.exec(failed.text)?.[0] ?? ''}: ${state.text}` }
    },
    parse: ({ text }) => ({
      reason: firstMatch(pullReasons, text) ?? 'other',
      image: /(?:pull|pulling|unpack) image "(.+?)"/.exec(text)?.[1],
    }),
  },
  start: {
    find(subject) {
      const waiting = statusOf(subject)?.state?.waiting
      return waiting?.reason?.startsWith('CreateContainer')
        ? inStatus('Container state', waiting)
        : inStatus('Termination message', lastExit(subject))
    },
    parse: startFailure,
  },
  startup: probe('Startup'),
  readiness: probe('Readiness'),
  liveness: probe('Liveness'),
  kill: {
    find: (subject) =>
      event(subject, /^(Killing|FailedPostStartHook)$/, /failed (liveness|startup) probe|PostStartHook/),
    parse({ text, time }) {
      const reason = killIn(text)
      return { reason: reason === 'liveness' || reason === 'startup' ? reason : 'post-start', time: time + eventLagMs }
    },
  },
  exit: {
    find: (subject) => fetchedLog(subject) ?? inStatus('Termination message', lastExit(subject)),
    parse: ({ text }, subject) => ({ code: lastExit(subject)?.exitCode ?? 0, lines: text.split('\n') }),
  },
  eviction: { find: kubeletStop, parse: eviction },
  teardown: { find: (subject) => event(subject, /^FailedKillPod$/), parse: ({ text }) => ({ error: text }) },
  provisioning: {
    find: (subject) => event(subject, /^ProvisioningFailed$/),
    parse: ({ text }) => ({ reason: firstMatch(provisioningReasons, text) ?? 'other' }),
  },
}

export function failureInMessages<S extends Typed.Stage>(
  subject: FailureSubject,
  stage: S,
): Typed.Failures[S] | undefined {
  const reader = readers[stage]
  const message = reader.find(subject)
  return message && reader.parse(message, subject)
}

/** Returns what Kubernetes says about a failure, as evidence. */
export function failureEvidence(subject: FailureSubject, stage: Typed.Stage): Evidence[] {
  return readers[stage].find(subject)?.evidence ?? []
}

export const failureReason = (subject: FailureSubject, stage: Typed.Stage): string | undefined =>
  readers[stage].find(subject)?.reason

/** Reads the image, as the pod named it, from the message of a waiting container. A registry's own error has none. */
export const triedImageIn = (message = ''): string | undefined =>
  /^(?:Back-off pulling image|Container image|Failed to (?:inspect image|apply default image tag)) "(.+?)"/.exec(
    message,
  )?.[1]

/** Removes the context that Go's callers put before an error, since the end says the most. */
export const innermostError = (message: string | undefined): string | undefined =>
  message?.replace(/^.*(?:" ?:|desc =|:(?= bad status)) (?=\S)/s, '')

/** Reads why the API server's own call to a webhook or an aggregated API failed. */
export const backendErrorIn = (message = ''): 'untrusted' | 'no-path' | 'webhook' | undefined =>
  firstMatch<'untrusted' | 'no-path' | 'webhook'>(
    [
      [/failed calling webhook/, 'webhook'],
      [/x509:/, 'untrusted'],
      [/could not find the requested resource/, 'no-path'],
    ],
    message,
  )

/** Reads the words of a webhook or policy, without those that the API server puts before them. */
export const denialReasonIn = (message = ''): string => message.split(/denied (?:the )?request: /)[1] ?? ''

/** Reads the request that an authorizer did not allow. */
export function deniedAccessIn(
  message: string,
): { user: string; verb: string; resource: string; namespace: string } | undefined {
  const pattern = /User "(.+?)" cannot (\w+) resource "(.+?)" in API group ".*?" (?:in the namespace "(.+?)")?/
  const [, user, verb = '', resource = '', namespace = ''] = pattern.exec(message) ?? []
  return user ? { user, verb, resource, namespace } : undefined
}

/** Reads the rule in a Status' cause, such as `Invalid value: {…}: field is immutable`, without the label and value. */
export function causeDetailIn(message: string): { readonly detail: string; readonly isImmutable: boolean } {
  const hasValue = /^(?:Invalid value|Unsupported value|Duplicate value|Not found|Too many): /.test(message)
  const hasLabel = hasValue || /^(?:Required value|Forbidden|Too long|Too short|Internal error)(?:: |$)/.test(message)
  // A value is a Go or JSON literal, so it ends at the first colon outside of its quotes and brackets.
  let [colons, depth, start] = [Number(hasLabel) + Number(hasValue), 0, 0]
  for (const { 0: token, index } of message.matchAll(/"(?:\\.|[^"\\])*"|[[\]{}()]|: /g)) {
    if (colons === 0) break
    if ('[{('.includes(token)) depth++
    else if (']})'.includes(token)) depth--
    else if (token === ': ' && depth === 0) [colons, start] = [colons - 1, index + token.length]
  }
  const detail = colons === 0 ? message.slice(start) : ''
  return { detail, isImmutable: /immutable|may not change|updates to .* are forbidden|cannot change/.test(detail) }
}

/** Reads the message of a webhook or policy, and whether it shows that the webhook or policy itself is broken. */
export function denialIn(subject: FailureSubject): { message: string; flaw: 'no-params' | 'broken' | undefined } {
  const message = denialReasonIn(readers.admission.find(subject)?.text)
  const flaws: Patterns<'no-params' | 'broken'> = [
    [/no params found/, 'no-params'],
    [/resulted in error|compilation|failed to configure/, 'broken'],
  ]
  return { message, flaw: firstMatch(flaws, message) }
}

/** Reads what a kubelet lacks, from the message of its Ready condition. */
export const nodeLackIn = (message = ''): 'network' | 'runtime' | undefined =>
  firstMatch<'network' | 'runtime'>(
    [
      [/network|cni/i, 'network'],
      [/runtime|PLEG/, 'runtime'],
    ],
    message,
  )

/** Extracts the lines of a `/readyz` response that report a failed check, and those checks' names. */
export function failedChecksIn(body: string): { readonly text: string; readonly names: readonly string[] } {
  const lines = [...body.matchAll(/^\[-\](\S+).*/gm)]
  return { text: lines.map(([line]) => line).join('\n'), names: lines.map(([, name = '']) => name) }
}

/** Reads the UID in the scheduler's `Preempted` event. */
export const preemptorIn = (message = ''): string | undefined => /^Preempted by pod (\S+)/.exec(message)?.[1]

/** Reads each `namespace/name` in an `AmbiguousSelector` condition. */
export const autoscalersIn = (message = ''): string[] => /multiple HPAs: \[(.*)\]/.exec(message)?.[1]?.split(' ') ?? []

/** Reads what the pods lack from an autoscaler's condition: a container's resource request, or the container itself. */
export function metricLackIn(message = ''): { readonly resource?: string; readonly container?: string } {
  const [, resource, container] = /missing request for (\S+)(?: in container (\S+))?/.exec(message) ?? []
  return resource ? { resource, container } : { container: /container (\S+) not found in Pod/.exec(message)?.[1] }
}

/** Reads the directory that the runtime could not create, or enter, as a container's working directory. */
export function workingDirectoryIn(message = ''): string | undefined {
  const [, entered, created] = /chdir to cwd \("(.+?)"\)|container init: mkdir (\S+): /.exec(message) ?? []
  return entered ?? created
}

/** Reads the parameter in the message of a pod that its kubelet rejected with `SysctlForbidden`. */
export const forbiddenSysctlIn = (message = ''): string | undefined => /forbidden sysctl: "(.+?)"/.exec(message)?.[1]

/** Checks whether a provisioner of local volumes failed because no node had been chosen for the claim. */
export const lacksNodeIn = (message = ''): boolean => message.includes('no node was specified')

/**
 * Checks whether a controller refuses something only because Orrery does not simulate it. No field is then at fault.
 */
export const isNotSimulated = (message = ''): boolean => message.includes('not simulated')

/** Removes the prefix that all of an autoscaler's messages about metrics share. */
export const metricErrorIn = (message = ''): string => message.replace(/^.*replica count: /, '')

/** Checks whether a budget's controller found pods whose owner has no replica count. */
export const lacksScaleIn = (message = ''): boolean => message.includes('does not implement the scale subresource')

/** Reads the last line that an exec probe printed, from the message of its `Unhealthy` Event. */
export const probeOutputIn = (message = ''): string | undefined =>
  /probe failed: (.+)/s.exec(message)?.[1]?.trim().split('\n').at(-1)
