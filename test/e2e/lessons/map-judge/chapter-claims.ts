/** Turns a chapter's fields, and the names and figures in its sentence, into claims about the map. */
import type { Deployment, EndpointSlice, Pod } from '../../../../main/api/generated/types.ts'
import type { ObjectDelta } from '../../../../preload/contract/object-delta.ts'
import { machineOf } from '../../../../preload/contract/process-id.ts'
import type { Chapter, StoryStep } from '../../../../preload/contract/story.ts'

export type PodState = 'pending' | 'ready' | 'not ready' | 'restarted' | 'terminating' | 'completed' | 'failed'

/** `object` is `Kind/namespace/name`. */
export type Claim = { readonly object: string } & (
  | { readonly type: 'there' | 'gone' }
  /** Its `object` is `process/name@machine`. */
  | { readonly type: 'started' | 'stopped' }
  | { readonly type: 'pod state'; readonly state: PodState }
  /** One of `nodes`, in which '' stands for none. */
  | { readonly type: 'on node'; readonly nodes: readonly string[] }
  | { readonly type: 'node state'; readonly isReady: boolean }
  | { readonly type: 'replicas' | 'pods' | 'endpoints' | 'restarts'; readonly count: number }
  /** How many nodes' agents take part. Its `object` is `process/name`. */
  | { readonly type: 'agents'; readonly count: number }
  /** The count of a pod's workload agrees with the ready pods beside it. */
  | { readonly type: 'ready pods' }
)

const kindOf = (key: string): string => key.split('/')[0]!
const ofKind = ({ about }: StoryStep, kind: string): string[] => about.filter((key) => kindOf(key) === kind)
const keyOf = (kind: string, { metadata }: Pick<Pod, 'metadata'>): string =>
  `${kind}/${metadata?.namespace ?? ''}/${metadata?.name}`

/** The objects of a kind, as a step left them. */
function written<T extends { kind?: string }>({ deltas }: StoryStep, kind: string): T[] {
  return deltas.flatMap(({ after }) => ((after as T | undefined)?.kind === kind ? [after as T] : []))
}

const there = ({ about }: StoryStep): Claim[] => about.map((object) => ({ type: 'there', object }))
const pods = (step: StoryStep, state: PodState): Claim[] =>
  ofKind(step, 'Pod').flatMap((object) => [
    { type: 'there', object },
    { type: 'pod state', object, state },
  ])
const placed = (step: StoryStep): Claim[] =>
  written<Pod>(step, 'Pod').map((pod) => ({
    type: 'on node',
    object: keyOf('Pod', pod),
    nodes: [pod.spec?.nodeName ?? ''],
  }))
const replicas = (step: StoryStep): Claim[] =>
  ['Deployment', 'ReplicaSet', 'StatefulSet'].flatMap((kind) =>
    written<Deployment>(step, kind).map((workload): Claim => ({
      type: 'replicas',
      object: keyOf(kind, workload),
      count: workload.spec?.replicas ?? 1,
    })),
  )
const endpoints = (step: StoryStep): Claim[] =>
  written<EndpointSlice>(step, 'EndpointSlice').map(({ metadata, endpoints: all }) => ({
    type: 'endpoints',
    object: `Service/${metadata?.namespace}/${metadata?.labels?.['kubernetes.io/service-name']}`,
    count: (all ?? []).filter(({ conditions }) => conditions?.ready).length,
  }))
const nothing = (): Claim[] => []

const phases: Readonly<Record<string, PodState>> = {
  Ready: 'ready',
  'not ready': 'not ready',
  Succeeded: 'completed',
  Failed: 'failed',
}

function ofPhase(step: StoryStep): Claim[] {
  const counts = ofKind(step, 'Pod').map((object): Claim => ({ type: 'ready pods', object }))
  const restarts = written<Pod>(step, 'Pod').flatMap((pod): Claim | [] => {
    const count = (pod.status?.containerStatuses ?? []).reduce((sum, each) => sum + each.restartCount, 0)
    return count > 0 ? { type: 'restarts', object: keyOf('Pod', pod), count } : []
  })
  return [...pods(step, phases[step.variant!]!), ...(step.variant === 'Ready' ? [...counts, ...restarts] : [])]
}

/** The map draws a static pod of the control plane as its component. */
function stoppedComponents(step: StoryStep): Claim[] {
  const machine = machineOf(step.process)
  return ofKind(step, 'Pod').flatMap((pod): Claim | [] => {
    const [, name] = new RegExp(`^Pod/kube-system/(.+)-${machine}$`).exec(pod) ?? []
    return name ? { type: 'stopped', object: `process/${name}@${machine}` } : []
  })
}

/** What each type of step says about the map. A type that is missing here fails the judge. */
const claimsByType: Readonly<Record<string, (step: StoryStep) => Claim[]>> = {
  created: (step) => [...there(step), ...pods(step, 'pending'), ...placed(step), ...replicas(step)],
  // An EndpointSlice's step is about its pods too.
  deleted: (step) => ofKind(step, kindOf(step.about[0]!)).map((object) => ({ type: 'gone', object })),
  terminating: (step) => pods(step, 'terminating'),
  scaled: (step) => [...there(step), ...replicas(step)],
  updated: (step) => [...there(step), ...replicas(step), ...endpoints(step)],
  bound: (step) => [...there(step), ...placed(step)],
  unschedulable: (step) => [
    ...there(step),
    ...ofKind(step, 'Pod').map((object): Claim => ({ type: 'on node', object, nodes: [''] })),
  ],
  admitted: there,
  called: (step) => (step.variant === 'StartContainer' && !step.failed ? pods(step, 'restarted') : []),
  exited: (step) => pods(step, 'not ready'),
  waiting: (step) => pods(step, 'not ready'),
  phase: ofPhase,
  node: (step) =>
    ofKind(step, 'Node').map((object) => ({ type: 'node state', object, isReady: step.variant === 'Ready' })),
  endpoints,
  cloud: there,
  // A note about a Node says that one of its processes has started or stopped.
  noted: (step) =>
    ofKind(step, 'Node').map(() => ({ type: step.failed ? 'stopped' : 'started', object: `process/${step.process}` })),
  'shut down': stoppedComponents,
  // These report a message, a decision or bookkeeping. Only the names in their sentences are compared.
  ...Object.fromEntries(
    [
      ...['command', 'requested', 'rejected', 'relayed', 'answered', 'reviewed', 'mutated', 'committed', 'proposed'],
      ...['status', 'warning', 'finalizer added', 'finalizer removed', 'tainted', 'untainted', 'reached'],
      ...['synced', 'rules', 'routes', 'decided', 'unattended', 'resumed', 'resolved'],
      // The hops of a call.
      ...['lookup', 'service', 'masquerade', 'proxy', 'answer', 'lost'],
    ].map((type) => [type, nothing]),
  ),
}

export const unknownTypes = (chapter: Chapter): string[] =>
  [chapter, ...chapter.steps].map(({ type }) => type).filter((type) => !Object.hasOwn(claimsByType, type))

/** Finds the chapter's object for a name in its sentence, where `…` stands for a template's hash. */
function objectNamed({ steps }: Chapter, kind: string, name: string): string | undefined {
  const pattern = new RegExp(`^${kind}/(.*/)?${name.replaceAll('.', '\\.').replace('…', '.*')}$`)
  return steps.flatMap(({ about }) => about).find((key) => pattern.test(key))
}

const figure = (word: string): number => ({ no: 0, none: 0, one: 1, only: 1 })[word] ?? Number(word)

/** Reads the marked names and the figures, which may differ from the fields. */
function claimsOfSentence(chapter: Chapter): Claim[] {
  const { sentence, steps } = chapter
  const claims: Claim[] = []
  function each(pattern: RegExp, claimOf: (object: string, groups: Record<string, string>) => Claim): void {
    for (const { groups } of sentence.matchAll(pattern)) {
      const { kind = 'Service', name = '' } = groups!
      claims.push(claimOf(objectNamed(chapter, kind, name) ?? `${kind}/default/${name}`, groups!))
    }
  }
  each(
    /(?<kind>Deployment|ReplicaSet|StatefulSet) `(?<name>[^`]+)` (?:wants|from \d+ to) (?<count>\d+)/g,
    (object, { count }) => ({
      type: 'replicas',
      object,
      count: Number(count),
    }),
  )
  each(
    /(?<kind>ReplicaSet) `(?<name>[^`]+)` wants (?<wanted>\d+) pods? but has (?:only )?(?<had>\w+), [^.]*creates (?<made>\d*)/g,
    // Several reconciles each saw a count of their own, so "fewer" claims that the new pods make up the wanted number.
    (object, { wanted, had, made }) => ({
      type: 'pods',
      object,
      count: had === 'fewer' ? Number(wanted) : figure(had!) + Number(made || 1),
    }),
  )
  each(
    /Service `(?<name>[^`]+)`[^`]*?(?:leaves|has) (?<count>\w+) (?:ready|usable) endpoint/g,
    (object, { count }) => ({
      type: 'endpoints',
      object,
      count: figure(count!),
    }),
  )
  each(/Service `(?<name>[^`]+)` chose (?:1 of|its) (?<count>\w+) endpoint/g, (object, { count }) => ({
    type: 'endpoints',
    object,
    count: figure(count!),
  }))
  for (const [, name, count] of sentence.matchAll(/(kube-proxy|kubelet) [^.]*? (?:on|from) (\d+) nodes/g))
    claims.push({ type: 'agents', object: `process/${name}`, count: Number(count) })
  const bound = steps.filter(({ type }) => type === 'bound').flatMap((step) => ofKind(step, 'Pod'))
  const [, targets] = /binds (?:it|them) to ((?:`[^`]+`(?:, | and )?)+)/.exec(sentence) ?? []
  const nodes = targets?.split('`').filter((_, index) => index % 2 === 1)
  if (nodes) claims.push(...bound.map((object): Claim => ({ type: 'on node', object, nodes })))
  return claims
}

/** A request that was refused, or never answered, may name an object that does not exist. */
const isRefused = ({ steps }: Chapter): boolean => steps.some(({ type }) => type === 'rejected')

function namedObjects(chapter: Chapter): Claim[] {
  if (isRefused(chapter)) return []
  const names = chapter.sentence.matchAll(
    /\b(Pod|Service|Deployment|ReplicaSet|StatefulSet|DaemonSet|Job|Node) `([^`]+)`/g,
  )
  return [...names].flatMap(([, kind, name]): Claim | [] => {
    const object = objectNamed(chapter, kind!, name!)
    return object ? { type: 'there', object } : []
  })
}

/** Steps overlap, so each keeps only the writes that are their object's last in the chapter. */
function withLastWrites(steps: readonly StoryStep[]): StoryStep[] {
  const all = steps.flatMap(({ deltas }) => deltas.map(({ after }) => (after as Pod | undefined)?.metadata))
  const isLast = ({ after }: ObjectDelta): boolean => {
    const { uid, resourceVersion } = (after as Pod | undefined)?.metadata ?? {}
    return !all.some((other) => other?.uid === uid && Number(other?.resourceVersion) > Number(resourceVersion))
  }
  // A pod keeps its node, so its binding stays true.
  return steps.map((step) => (step.type === 'bound' ? step : { ...step, deltas: step.deltas.filter(isLast) }))
}

/** The map shows a chapter's result, so a later step's claim replaces an earlier one of its type. */
export function claimsOf(chapter: Chapter): Claim[] {
  const last = new Map<string, Claim>()
  const ofSteps = withLastWrites(chapter.steps).flatMap((step) => claimsByType[step.type]?.(step) ?? [])
  for (const claim of [...namedObjects(chapter), ...ofSteps]) {
    const { type, object } = claim
    if (type === 'there') last.delete(`gone ${object}`)
    if (type === 'gone') for (const [key, each] of last) if (each.object === object) last.delete(key)
    last.set(`${type} ${object}`, claim)
  }
  const remaining = claimsOfSentence(chapter).filter(({ object }) => !last.has(`gone ${object}`))
  return [...new Map([...last.values(), ...remaining].map((claim) => [JSON.stringify(claim), claim])).values()]
}
