import type { CauseCode } from '../../../../../preload/contract/cause-codes.ts'
import type { ComponentFault } from '../../../../../preload/contract/component-health.ts'
import type { ShellCommand } from '../../../../../preload/contract/finding.ts'
import { componentDeclarations, type ComponentName } from '../../../../../preload/contract/components.ts'
import { code as marked, prose, type Prose } from '../../../../text/marked-text.ts'
import { firstWords, lastWords } from '../../../../text/cut.ts'
import { commandText } from '../../../../text/shell-command.ts'
import { bootedAt, type ObservedCluster } from '../facts/cluster.ts'
import { flagsCommand, kubectl, kubeletLogAbout } from '../facts/commands.ts'
import { isPlaced, processIdOf, supervisorOf, type Instance, type PlacedInstance } from '../facts/instances.ts'

/** A rule's result. The survey adds its label, its evidence and its history, and an ID unless the rule has. */
export interface Fault extends Omit<ComponentFault, 'id' | 'reason' | 'evidence'> {
  readonly id?: string | undefined
  /** The parts of `cause`, if it ends with what the component said. */
  readonly quote?: Quote | undefined
  /** Set if no process runs or restarts, so that a failing path says nothing new. */
  readonly makesNoCalls?: boolean | undefined
  /** For a fault that the user can inject: the machine that it hits. */
  readonly machine?: string | undefined
  /** The value that the first suspect needs, if that is known. */
  readonly wanted?: string | undefined
  /** Set for a partial fault that cannot be intended. */
  readonly isError?: boolean | undefined
  /** Set if taking an edit back does not end it. */
  readonly needsMore?: boolean | undefined
  /** Tries another version of the suspect file, which proves the edit that broke it. */
  readonly isSound?: ((text: string) => boolean) | undefined
  /** For a file that needs no restart: what makes an undo take effect. Undefined if nothing does. */
  readonly reread?: ((editedAt: number) => ShellCommand[] | undefined) | undefined
  /** For an API server: whether etcd is what it lacks. */
  readonly lacksStorage?: boolean | undefined
  /** For a kubelet: whether the runtime is what it lacks. */
  readonly lacksRuntime?: boolean | undefined
}

export interface Quote {
  /** A sentence without its full stop. */
  readonly opening: Prose
  readonly error: string | undefined
}

/** Undefined for an instance that works. */
export type HealthVerdict = Fault | 'starting' | undefined

export const faultOf = (verdict: HealthVerdict): Fault | undefined => (verdict === 'starting' ? undefined : verdict)

/** One reading of the cluster, which the rules share. */
export interface HealthContext {
  readonly cluster: ObservedCluster
  readonly now: number
  readonly instances: Readonly<Record<ComponentName, readonly Instance[]>>
  /** When an API server or etcd last started, or the network last changed. Clients take a while to catch up. */
  readonly disturbedAt: number
  /** The last Warning Event of each object in kube-system, by name. */
  readonly warnings: () => ReadonlyMap<string, string>
  verdictOf(instance: Instance): HealthVerdict
  logCommand(instance: Instance): ShellCommand | undefined
}

const quoteMax = 170

/** Shortens a long message in the middle. The end stays, because that is where Go puts the innermost error. */
function shortened(value: string | number): string {
  const text = String(value).replace(/\s+/g, ' ').trim()
  return text.length > quoteMax ? `${firstWords(text, 60)} … ${lastWords(text, quoteMax - 63)}` : text
}

/** Marks a name or a message. */
export const code = (value: string | number): Prose => marked(shortened(value))

export const quoting = (opening: Prose, error: string | undefined): Quote => ({ opening, error })

/** Gives a fault a deeper cause. Its former cause becomes its consequence. */
export function withCause(fault: Fault, cause: Prose): Fault {
  const { opening, error } = fault.quote ?? {}
  const consequence = opening === undefined ? fault.cause : prose`${opening}.`
  return { ...fault, cause, consequence, error: error && shortened(error), quote: undefined, checked: undefined }
}

/** Names the instance for a sentence. Replicas share a name, so that their common fault is one problem. */
export function subjectOf({ component, process, node, manifest, unit, launch }: Instance): Prose {
  if (manifest ?? unit ?? launch) return prose`${code(process)} on ${code(node!.spec.name)}`
  return component === 'dns' ? 'CoreDNS' : code(componentDeclarations[component].process)
}

type Next = Fault['next']

export const step = (purpose: string, command: ShellCommand): Next => ({ purpose, command: commandText(command) })

export const repair = (purpose: string, command: ShellCommand): Next => ({ ...step(purpose, command), type: 'repair' })

function causeFields(cause: Prose | Quote): Pick<Fault, 'cause' | 'quote'> {
  if (typeof cause !== 'object' || !('opening' in cause)) return { cause }
  return { cause: cause.error ? prose`${cause.opening}: ${code(cause.error)}` : prose`${cause.opening}.`, quote: cause }
}

type Rule = (code: CauseCode, since: number, cause: Prose | Quote, next: Next, summary?: Fault['summary']) => Fault

/** The state of an instance that has no process. */
export const notRunning = { state: 'down', summary: 'not running', makesNoCalls: true } as const

export const down: Rule = (code, since, cause, next, summary) => ({
  ...(summary === undefined ? notRunning : { state: 'down', summary }),
  code,
  since,
  ...causeFields(cause),
  next,
})

export const degraded: Rule = (code, since, cause, next, summary = 'not working') => ({
  state: 'degraded',
  summary,
  code,
  since,
  ...causeFields(cause),
  next,
})

export const partial: Rule = (code, since, cause, next) => ({
  ...degraded(code, since, cause, next, 'partly working'),
  extent: 'partial',
})

/** What to edit identifies a fault. Without that, replicas share theirs, and any other instance has its own. */
export function idOf(instance: Instance, { id, suspects, forbiddenUser, state }: Fault): string {
  if (id !== undefined) return id
  if (forbiddenUser !== undefined) return `forbidden/${forbiddenUser}`
  const [culprit] = suspects ?? []
  if (culprit) return [...Object.values(culprit.target), culprit.field ?? ''].join('/')
  const { component, name, manifest } = instance
  return manifest || supervisorOf(instance) !== 'pod' ? `${component}/${name}` : `${component}/${state}`
}

/** Passes a root cause on to an instance that needs the broken one. */
export function causedBy(
  instance: Instance,
  root: Fault,
  state: 'down' | 'degraded',
  summary: Fault['summary'],
): Fault {
  const { component, name } = instance
  const { code, since, cause, consequence, error, quote, machine, next, suspects, checked, wanted, forbiddenUser } =
    root
  const { dependency = { component, name } } = root
  return {
    id: idOf(instance, root),
    state,
    summary,
    code,
    since,
    cause,
    consequence,
    error,
    quote,
    machine,
    next,
    suspects,
    checked,
    wanted,
    forbiddenUser,
    dependency,
  }
}

/** For an instance that cannot run without the broken one. */
export const stoppedBy = (instance: Instance, root: Fault): Fault => ({
  ...causedBy(instance, root, 'down', notRunning.summary),
  ...notRunning,
})

export const checkFlags = (instance: PlacedInstance, word: string): Next =>
  step('Check the component’s flags', flagsCommand(instance, word))

export function readLog(context: HealthContext, instance: Instance): Next {
  if (isPlaced(instance) && supervisorOf(instance) === 'shell') return checkFlags(instance, '')
  return step(
    'Read the component’s log',
    context.logCommand(instance) ?? { node: instance.node?.spec.name, words: ['crictl', 'ps', '-a'] },
  )
}

export function askKubelet({ node, manifest, process, podName }: PlacedInstance): Next {
  return manifest
    ? step('Read the kubelet’s log', kubeletLogAbout(node, process))
    : step('Read the pod’s events', kubectl('describe', 'pod', podName!))
}

/** Returns when the instance last worked, or when its machine booted. */
export function stoppedAt({ cluster }: HealthContext, instance: Instance): number {
  const node = instance.node ?? cluster.nodes.values().next().value!
  return Math.max(cluster.lastExit(processIdOf(instance))?.time ?? 0, bootedAt(node))
}

/** Returns the fault only after `graceMs`, because the same state is also part of a normal start. */
export function unlessStarting({ now, disturbedAt }: HealthContext, graceMs: number, fault: Fault): HealthVerdict {
  return now - Math.max(fault.since, disturbedAt) < graceMs ? 'starting' : fault
}
