import type { ObjectPatch, RehearsalObject, ScenarioName } from '../../../../preload/contract/rehearsal.ts'
import type { Container, DeploymentSpec } from '../../../api/generated/types.ts'
import { hostnameLabel, zoneLabel } from '../input/cluster-shape.ts'
import { assumptionsFor, type CheckedInput } from '../input/input.ts'
import { autoscalerOf, idOf, listOf, replicasOf, templateOf } from '../input/objects.ts'
import { targetPortOf, targetsOf } from '../input/targets.ts'
import { containerOnPort, type Workload } from '../input/workloads.ts'
import { hadOutage, type SeedResult } from './findings.ts'

/** One of the usual fixes. */
export interface Remedy {
  /** A clause such as `add a readiness probe`. */
  readonly title: string
  /** What the title adds. It stands alone after another addition, as in "add a probe and a budget". */
  readonly added?: string
  readonly patches: readonly ObjectPatch[]
  readonly risk?: string
}

const adding = (added: string): Pick<Remedy, 'title' | 'added'> => ({ title: `add ${added}`, added })

/** What a placeholder cannot show. Each completes "Not tested:". */
const risks = {
  replicas:
    'whether the application can run as several replicas. If it keeps state, a second one can corrupt or split its data.',
  overlap:
    'whether an old and a new pod can run together. Your strategy rules that out, and changing it can corrupt data.',
  budget: 'whether the application keeps its quorum and data with one replica fewer.',
  peers: 'whether its pods need this Service to find each other before they are Ready.',
  hook: 'whether the application stops safely without its own preStop hook.',
}

type Spec = Partial<DeploymentSpec>

/** The fixes that suit what the runs observed. `input` has the fixes of earlier rounds applied. */
export function remediesFor(
  input: CheckedInput,
  workload: Workload,
  scenario: ScenarioName,
  results: readonly SeedResult[],
): Remedy[] {
  const fixes = new Remedies(input, workload)
  const causes = new Set(results.flatMap((result) => result.causes.map(({ cause }) => cause)))
  const problems = results.flatMap((result) => result.problems)
  const has = (kind: string, message = /^/): boolean =>
    problems.some((each) => each.kind === kind && message.test(each.messages ?? ''))
  const isRollout = scenario === 'rolling-restart' || scenario === 'upgrade'
  const outage = (): Remedy | undefined => {
    if (isRollout) return fixes.surge() ?? fixes.replicas()
    return fixes.replicas() ?? (scenario === 'drain' ? fixes.budget() : undefined)
  }
  const isMisdirected = causes.has('not-listening') || causes.has('exited')
  // In an upgrade, the pods that stop have the previous release's hooks.
  const stopsEarly = scenario !== 'upgrade' && (causes.has('exited') || causes.has('killed-in-flight'))
  const remedies = [
    isMisdirected && fixes.readyEndpointsOnly(),
    causes.has('not-listening') && fixes.readinessProbe(),
    stopsEarly && fixes.preStop(),
    stopsEarly && fixes.gracePeriod(),
    results.some(hadOutage) && !has('single-location') && !has('lasting-outage') && outage(),
    has('single-location') && fixes.spread(scenario === 'zone-failure' ? zoneLabel : hostnameLabel),
    has('drain-blocked') && (fixes.relaxedBudget() ?? fixes.preferredAntiAffinity()),
    has('rollout-stuck', /anti-affinity|free ports|topology spread|Insufficient|exceeded quota|Multi-Attach/) &&
      fixes.noSurge(),
    has('unschedulable', /anti-affinity/) && fixes.preferredAntiAffinity(),
  ].filter((remedy) => remedy !== undefined && remedy !== false)
  // The user's own hook changes last, because it may be long enough already.
  const last = remedies.length === 0 && stopsEarly ? fixes.longerPreStop() : undefined
  return last ? [last] : remedies
}

/** Each method returns undefined if the workload has that fix already, or cannot take it. */
class Remedies {
  readonly #input: CheckedInput
  readonly #workload: Workload
  readonly #spec: Spec
  readonly #replicas: number

  constructor(input: CheckedInput, workload: Workload) {
    this.#input = input
    this.#workload = workload
    this.#spec = workload.object.spec ?? {}
    this.#replicas = replicasOf(workload.object, input.objects, input.namespace)
  }

  readinessProbe(): Remedy | undefined {
    const servers = this.#servers().filter(([container]) => !container.readinessProbe)
    if (servers.length === 0) return undefined
    const changes = servers.map(
      ([container, port]) => [container, { readinessProbe: { tcpSocket: { port } } }] as const,
    )
    return { ...adding('a readiness probe'), patches: [this.#podPatch(this.#containers(changes))] }
  }

  /** Neither a probe nor a hook takes a pod out of such a Service. */
  readyEndpointsOnly(): Remedy | undefined {
    const { objects, namespace } = this.#input
    const targets = targetsOf(objects, namespace, [this.#workload])
    const services = this.#workload.services.filter(
      ({ metadata, spec }) =>
        spec?.publishNotReadyAddresses && targets.some(({ service }) => service === metadata.name),
    )
    if (services.length === 0) return undefined
    return {
      title: 'turn off publishNotReadyAddresses',
      risk: risks.peers,
      patches: services.map((each) =>
        this.#patch(each as unknown as RehearsalObject, { publishNotReadyAddresses: false }),
      ),
    }
  }

  preStop(): Remedy | undefined {
    const seconds = this.#sleepSeconds()
    const changes = this.#servers()
      .filter(([{ lifecycle }]) => !lifecycle?.preStop)
      .map(([container]) => [container, { lifecycle: { preStop: { sleep: { seconds } } } }] as const)
    if (changes.length === 0) return undefined
    return { ...adding(`a preStop sleep of ${seconds} s`), patches: [this.#podPatch(this.#containers(changes))] }
  }

  gracePeriod(): Remedy | undefined {
    const seconds = this.#sleepSeconds()
    if ((this.#workload.spec.terminationGracePeriodSeconds ?? 30) >= seconds + 2) return undefined
    return {
      title: `raise the grace period to ${seconds + 25} s`,
      patches: [this.#podPatch({ terminationGracePeriodSeconds: seconds + 25 })],
    }
  }

  /** A shell script keeps its commands. Any other hook is replaced. */
  longerPreStop(): Remedy | undefined {
    const seconds = this.#sleepSeconds()
    const prefix = `sleep ${seconds}; `
    let replaces = false
    let dropsHook = false as boolean
    const changes = this.#servers().flatMap(([container]) => {
      const { exec, httpGet, sleep } = container.lifecycle?.preStop ?? {}
      const [shell = '', flag = '', script = '', ...rest] = exec?.command ?? []
      const isScript = /(?:^|\/)(?:ba|a|da)?sh$/.test(shell) && /^-[a-z]*c$/.test(flag)
      if (isScript ? script.startsWith(prefix) : (sleep?.seconds ?? 0) >= seconds) return []
      replaces ||= !isScript
      dropsHook ||= !isScript && !sleep
      const preStop = isScript
        ? { exec: { command: [shell, flag, prefix + script, ...rest] } }
        : { ...(exec && { exec: null }), ...(httpGet && { httpGet: null }), sleep: { seconds } }
      return [[container, { lifecycle: { preStop } }] as const]
    })
    if (changes.length === 0) return undefined
    return {
      title: `${replaces ? 'make the preStop hook' : 'start the preStop hook with'} a sleep of ${seconds} s`,
      ...(dropsHook && { risk: risks.hook }),
      patches: [this.#podPatch(this.#containers(changes))],
    }
  }

  surge(): Remedy | undefined {
    const { strategy } = this.#spec
    if (this.#workload.id.kind !== 'Deployment') return undefined
    if (/^0%?$/.test(String(strategy?.rollingUpdate?.maxUnavailable))) return undefined
    return this.#strategy('start each new pod before an old one stops', { maxSurge: 1, maxUnavailable: 0 })
  }

  noSurge(): Remedy | undefined {
    const title = 'stop an old pod before its replacement starts'
    const rollingUpdate = { maxSurge: 0, maxUnavailable: 1 }
    if (this.#workload.id.kind === 'Deployment') return this.#strategy(title, rollingUpdate)
    if (this.#workload.id.kind !== 'DaemonSet') return undefined
    return { title, patches: [this.#patch(this.#workload.object, { updateStrategy: { rollingUpdate } })] }
  }

  replicas(): Remedy | undefined {
    const { id, object } = this.#workload
    if (this.#replicas > 1 || id.kind === 'Pod' || id.kind === 'DaemonSet') return undefined
    const autoscaler = autoscalerOf(id, this.#input.objects, this.#input.namespace)
    const { maxReplicas = 0 } = (autoscaler?.spec ?? {}) as { maxReplicas?: number }
    const patch = autoscaler
      ? this.#patch(autoscaler, { minReplicas: 2, ...(maxReplicas < 2 && { maxReplicas: 2 }) })
      : this.#patch(object, { replicas: 2 })
    return { title: 'run 2 replicas', patches: [patch], risk: risks.replicas }
  }

  budget(): Remedy | undefined {
    const { id, budgets } = this.#workload
    if (budgets.length > 0) return this.#setBudget('tighten')
    if (!this.#spec.selector) return undefined
    const { name, namespace } = id
    const target = { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', namespace, name }
    const body = {
      apiVersion: target.apiVersion,
      kind: target.kind,
      metadata: { name, namespace },
      spec: { maxUnavailable: 1, selector: this.#spec.selector },
    }
    return { ...adding('a disruption budget'), patches: [{ target, action: 'create', body }] }
  }

  relaxedBudget(): Remedy | undefined {
    return this.#setBudget('relax')
  }

  spread(topologyKey: string): Remedy | undefined {
    const matchLabels = this.#spec.selector?.matchLabels ?? templateOf(this.#workload.object).metadata?.labels
    const constraint = { maxSkew: 1, topologyKey, whenUnsatisfiable: 'DoNotSchedule', labelSelector: { matchLabels } }
    return {
      title: `spread the replicas over ${topologyKey === zoneLabel ? 'zones' : 'nodes'}`,
      patches: [this.#podPatch({ topologySpreadConstraints: [{ ...constraint, nodeTaintsPolicy: 'Honor' }] })],
    }
  }

  preferredAntiAffinity(): Remedy | undefined {
    const rules = this.#workload.spec.affinity?.podAntiAffinity
    const required = listOf(rules?.requiredDuringSchedulingIgnoredDuringExecution)
    if (required.length === 0) return undefined
    const podAntiAffinity = {
      requiredDuringSchedulingIgnoredDuringExecution: null,
      preferredDuringSchedulingIgnoredDuringExecution: [
        ...listOf(rules?.preferredDuringSchedulingIgnoredDuringExecution),
        ...required.map((podAffinityTerm) => ({ weight: 100, podAffinityTerm })),
      ],
    }
    return { title: 'make the anti-affinity preferred', patches: [this.#podPatch({ affinity: { podAntiAffinity } })] }
  }

  #sleepSeconds(): number {
    const { assumptions } = this.#input
    const { requestSeconds } = assumptionsFor(assumptions, this.#workload.id)
    // Proxies batch changes for up to a second more.
    return Math.max(5, Math.ceil(assumptions.propagationSeconds.max + 1.5 + requestSeconds))
  }

  #setBudget(verb: string): Remedy | undefined {
    const budgets = this.#workload.budgets.filter(({ spec }) => spec?.maxUnavailable !== 1)
    if (budgets.length === 0) return undefined
    return {
      title: `${verb} the disruption budget to maxUnavailable 1`,
      ...(verb === 'relax' && { risk: risks.budget }),
      patches: budgets.map((budget) =>
        this.#patch(budget as unknown as RehearsalObject, {
          ...(budget.spec?.minAvailable !== undefined && { minAvailable: null }),
          maxUnavailable: 1,
        }),
      ),
    }
  }

  #strategy(title: string, rollingUpdate: { maxSurge: number; maxUnavailable: number }): Remedy {
    const { strategy } = this.#spec
    const addsSurge = rollingUpdate.maxSurge > 0 && /^0%?$/.test(String(strategy?.rollingUpdate?.maxSurge))
    return {
      title,
      ...((strategy?.type === 'Recreate' || addsSurge) && { risk: risks.overlap }),
      patches: [this.#patch(this.#workload.object, { strategy: { type: 'RollingUpdate', rollingUpdate } })],
    }
  }

  /** The containers that get requests, each with a port. */
  #servers(): [Container, number | string][] {
    const { objects, namespace } = this.#input
    const servers = new Map<Container, number | string>()
    for (const target of targetsOf(objects, namespace, [this.#workload])) {
      const port = targetPortOf(target.port)
      const container = containerOnPort(this.#workload.spec, port)
      if (container && !servers.has(container)) servers.set(container, port)
    }
    return [...servers]
  }

  #containers(changes: readonly (readonly [Container, object])[]): object {
    const lists: Record<string, object[]> = {}
    for (const [container, change] of changes) {
      const field = listOf(this.#workload.spec.containers).includes(container) ? 'containers' : 'initContainers'
      ;(lists[field] ??= []).push({ name: container.name, ...change })
    }
    return lists
  }

  #podPatch(spec: object): ObjectPatch {
    const { object } = this.#workload
    return this.#patch(object, object.kind === 'Pod' ? spec : { template: { spec } })
  }

  #patch(object: RehearsalObject, spec: object): ObjectPatch {
    const target = { apiVersion: object.apiVersion, ...idOf(object, this.#input.namespace) }
    return { target, action: 'patch', body: { spec } }
  }
}
