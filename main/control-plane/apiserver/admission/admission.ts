import { jsonEqual } from '../../../api/machinery/equality.ts'
import { objectJson } from '../../../api/machinery/object-json.ts'
import type { Kind } from '../../../api/kinds/kind.ts'
import { listText, quote } from '../../../api/machinery/go-text.ts'
import { isPathSegmentName } from '../../../api/machinery/names.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { forbidden } from '../../../api/machinery/status-error.ts'
import type { StatusError } from '../../../api/machinery/status-error.ts'
import type { RequestContext } from '../pipeline/request-context.ts'
import { privateCopy } from '../registry/private-copy.ts'
import { AdmissionMetrics } from './admission-metrics.ts'
import { positionOf } from './order.ts'
import type { AdmissionPluginName } from './order.ts'
import type { AdmissionStep } from '../pipeline/request-record.ts'
import type { AdmissionRefusal } from '../../../../preload/contract/object-failure.ts'
import { withFailure } from '../../../api/machinery/typed-failure.ts'
import type { AdmissionChange } from '../../../api/contracts/admission-change.ts'

export type Operation = 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT'

/** The request as admission plugins see it (upstream's `admission.Attributes`). */
export interface AdmissionAttributes {
  readonly operation: Operation
  readonly kind: Kind
  readonly subresource: string
  readonly name: string
  readonly namespace: string
  /** The new object (or the body of a subresource): plugins may change it in `admit`, never in `validate`. */
  readonly object: KubeObject | undefined
  readonly oldObject: KubeObject | undefined
  readonly dryRun: boolean
  readonly context: RequestContext
  /** The kind of the endpoint that the client used, when objects are stored as a different kind. */
  readonly served?: Kind
  /** The request's CreateOptions, UpdateOptions or DeleteOptions, passed to webhooks and policies. */
  readonly options?: object
}

/** State shared between mutating passes. When a webhook changes the object, earlier plugins are reinvoked once. */
export class Reinvocation {
  /** Whether this is the second pass. */
  isReinvoke = false
  /** Set by a plugin that changed the object in a way that the others have not seen. */
  shouldReinvoke = false
  /** Per-plugin state that is kept between passes, keyed by plugin name. */
  readonly values = new Map<AdmissionPluginName, unknown>()
}

/** Mutates or validates a write. A plugin rejects the request by throwing a StatusError. */
export interface AdmissionPlugin {
  /** The upstream name, which determines the plugin's position in the chain. */
  readonly name: AdmissionPluginName
  /** Set when `admit` only accepts or rejects, so the request record can skip change detection. */
  readonly neverMutates?: true
  handles(attributes: AdmissionAttributes): boolean
  /** May mutate `attributes.object`. Runs twice when a later plugin requests reinvocation. */
  admit?(attributes: AdmissionAttributes, reinvocation: Reinvocation): void | Promise<void>
  /** Must not mutate the object. */
  validate?(attributes: AdmissionAttributes): void | Promise<void>
}

/** The admission chain, in upstream's order. Mutating plugins run before validating ones. */
export class Admission {
  readonly metrics = new AdmissionMetrics()
  /** The same for the whole mutating and validating steps, without a name. */
  readonly stepMetrics = new AdmissionMetrics()
  readonly #plugins: AdmissionPlugin[] = []
  #mutating: AdmissionPlugin[] = []
  #validating: AdmissionPlugin[] = []
  readonly #isOn: (plugin: string) => boolean

  constructor(isOn: (plugin: string) => boolean = () => true) {
    this.#isOn = isOn
  }

  /**
   * Inserts the enabled plugins in order, replacing any of the same name. Plugins are added after construction because
   * they depend on stores, which depend on this chain.
   */
  use(plugins: readonly AdmissionPlugin[]): void {
    for (const plugin of plugins) {
      if (!this.#isOn(plugin.name)) continue
      const at = this.#plugins.findIndex((other) => positionOf(other.name) >= positionOf(plugin.name))
      if (at < 0) this.#plugins.push(plugin)
      else this.#plugins.splice(at, this.#plugins[at]!.name === plugin.name ? 1 : 0, plugin)
    }
    this.#mutating = this.#plugins.filter((plugin) => plugin.admit !== undefined)
    this.#validating = this.#plugins.filter((plugin) => plugin.validate !== undefined)
  }

  /** The enabled plugins of a step, in order. */
  names(step: 'mutating' | 'validating'): string[] {
    return (step === 'mutating' ? this.#mutating : this.#validating).map(({ name }) => name)
  }

  async admit(attributes: AdmissionAttributes): Promise<void> {
    const startedAt = attributes.context.process.clock.now()
    const reinvocation = new Reinvocation()
    let rejected = true
    try {
      await this.#pass(attributes, reinvocation)
      if (reinvocation.shouldReinvoke) {
        reinvocation.isReinvoke = true
        await this.#pass(attributes, reinvocation)
      }
      rejected = false
    } finally {
      this.#countStep('admit', attributes, rejected, startedAt)
    }
  }

  #countStep(
    type: 'admit' | 'validate',
    { operation, context }: AdmissionAttributes,
    rejected: boolean,
    startedAt: number,
  ): void {
    this.stepMetrics.add('', type, operation, rejected, (context.process.clock.now() - startedAt) / 1000)
  }

  async #pass(attributes: AdmissionAttributes, reinvocation: Reinvocation): Promise<void> {
    const { object, context } = attributes
    let lastChange: (() => AdmissionStep['change']) | undefined
    // Only a window shows what a plugin changed.
    const isRecorded = context.record && context.process.kernel.trace.keepsHistory
    for (const plugin of this.#mutating) {
      if (!plugin.handles(attributes)) continue
      if (object && isRecorded && !plugin.neverMutates) lastChange ??= changeDetector(object)
      const run = (): void | Promise<void> => plugin.admit!(attributes, reinvocation)
      const pending = this.#step(plugin.name, 'admit', attributes, run, lastChange)
      if (pending) await pending
    }
  }

  async validate(attributes: AdmissionAttributes): Promise<void> {
    const startedAt = attributes.context.process.clock.now()
    let rejected = true
    try {
      for (const plugin of this.#validating) {
        if (!plugin.handles(attributes)) continue
        const pending = this.#step(plugin.name, 'validate', attributes, () => plugin.validate!(attributes))
        if (pending) await pending
      }
      rejected = false
    } finally {
      this.#countStep('validate', attributes, rejected, startedAt)
    }
  }

  #step(
    name: string,
    type: 'admit' | 'validate',
    { operation, context }: AdmissionAttributes,
    run: () => void | Promise<void>,
    lastChange?: () => AdmissionStep['change'],
  ): void | Promise<void> {
    const { clock } = context.process
    const begun = clock.now()
    const count = (rejected: boolean): void => {
      this.metrics.add(name, type, operation, rejected, (clock.now() - begun) / 1000)
      context.record?.admission.push({ plugin: name, type, rejected, change: lastChange?.() })
    }
    try {
      const pending = run()
      if (pending)
        return pending.then(
          () => count(false),
          (error: unknown) => {
            count(true)
            throw error
          },
        )
      count(false)
    } catch (error) {
      count(true)
      throw error
    }
  }
}

/** Returns a function that reports how the object has changed since its previous call. */
function changeDetector(object: KubeObject): () => AdmissionStep['change'] {
  // Most plugins change nothing, and comparing with a copy is faster than serialising.
  let copy = snapshot(object)
  let after: string | undefined
  return () => {
    if (jsonEqual(copy, object)) return undefined
    const before = after ?? objectJson(copy)
    after = objectJson(object)
    copy = snapshot(object)
    return { before, after }
  }
}

/** A deep copy that shares the managed fields, which no plugin changes in place. */
const snapshot = (object: KubeObject): KubeObject => privateCopy(object, object)

/** The Forbidden error for a request that a plugin rejects. */
export function admissionForbidden(
  attributes: AdmissionAttributes,
  message: string,
  refusal?: AdmissionRefusal,
): StatusError {
  const { kind, name, object } = attributes
  const error = forbidden(
    { group: kind.group, resource: kind.plural },
    name || object?.metadata.name || (object?.metadata.generateName ? object.metadata.generateName : '') || 'Unknown',
    message,
  )
  return refusal ? withFailure(error, 'admission', refusal) : error
}

/** Tells the observer what a webhook or a policy has made of a new pod. */
export function reportChange(
  attributes: AdmissionAttributes,
  by: Pick<AdmissionChange, 'kind' | 'source' | 'webhook'>,
  before: KubeObject | undefined,
  after: KubeObject | undefined,
): void {
  const isNewPod = attributes.operation === 'CREATE' && targetsResource(attributes, '', 'pods')
  if (!isNewPod || attributes.dryRun || !before || !after) return
  const { trace } = attributes.context.process.kernel
  const change: AdmissionChange = { name: 'admission-change', ...by, before, after }
  trace.emit(trace.current, change)
}

/** Adds an audit annotation. Keys have the form `<plugin prefix>/<key>`. */
export function annotate({ context }: AdmissionAttributes, key: string, value: string): void {
  context.annotate?.(key, value)
}

/** Whether the request targets the given resource and subresource. */
export function targetsResource(
  attributes: AdmissionAttributes,
  group: string,
  plural: string,
  subresource = '',
): boolean {
  return attributes.kind.plural === plural && attributes.kind.group === group && attributes.subresource === subresource
}

/**
 * The error that upstream's client returns when it gets an object by an invalid name, or undefined if the name is
 * valid.
 */
export function lookupProblem(name: string): string | undefined {
  if (name === '') return 'resource name may not be empty'
  const messages = isPathSegmentName(name)
  return messages.length === 0 ? undefined : `invalid resource name ${quote(name)}: ${listText(messages)}`
}
