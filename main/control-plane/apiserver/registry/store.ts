import { noteSentFields } from './sent-fields.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import type { ObjectChange } from '../../../api/contracts/object-change.ts'
import type { Kind, Strategy, StrategyContext } from '../../../api/kinds/kind.ts'
import { decodedEqual, jsonEqual } from '../../../api/machinery/equality.ts'
import type { FieldError } from '../../../api/machinery/field-error.ts'
import { fieldInvalid } from '../../../api/machinery/field-error.ts'
import { cloneJson, extensibleCopy } from '../../../api/machinery/json-value.ts'
import type { GroupResource, KubeObject } from '../../../api/machinery/object.ts'
import {
  alreadyExists,
  badRequest,
  conflict,
  forbidden,
  failure,
  generateNameConflict,
  internalError,
  invalid,
  isAlreadyExists,
  notFound,
  StatusError,
} from '../../../api/machinery/status-error.ts'
import { formatTime } from '../../../api/machinery/time.ts'
import type { Process } from '../../../kernel/machine.ts'
import type { KeyValue } from '../../etcd/client.ts'
import type { Admission, AdmissionAttributes } from '../admission/admission.ts'
import type { RequestContext } from '../pipeline/request-context.ts'
import { cacheKey, storageKey } from '../storage/keys.ts'
import type { Storage, Written } from '../storage/storage.ts'
import type { ObjectCodec } from '../storage/stored-objects.ts'
import type { WatchCache } from '../storage/watch-cache.ts'
import { withVersion } from '../storage/stored-objects.ts'
import type { ClientWrite } from './client-write.ts'
import { beginDeletion, collectionFinalizers, deletesImmediately, markDeleted } from './deletion.ts'
import { validateDeleteOptions } from './delete-options.ts'
import type { DeleteOptions } from './delete-options.ts'
import { isUnchanged, trackedUpdate } from './field-management.ts'
import { commonRules, validateMetadata, validateMetadataUpdate, withoutDuplicateOwners } from './metadata-validation.ts'
import type { StoreHooks } from './store-hooks.ts'
import type { View } from './view.ts'
import type { Leases } from './leases.ts'
import { exceededLimit } from '../storage/object-limit.ts'
import { largeIntegerErrors } from './large-integers.ts'
import { noteText, type Note } from '../../../kernel/not-simulated.ts'
import { withPrivilegedPolicy } from '../../../api/kinds/core/container/privileged-policy.ts'
import { prepareCreate, prepareUpdate } from './preparation.ts'
import { newErrors, roundAmounts, type Precedent } from './ratcheting.ts'
import { reportRefusal } from './report-refusal.ts'
import { withRejectedWrite } from './rejected-write.ts'

export interface WriteOptions {
  readonly dryRun: boolean
  /** The client's value, passed to admission in the request's options. */
  readonly fieldValidation?: string
  readonly fieldManager: string
  /** Set if managedFields are already up to date (server-side apply). */
  readonly managed?: boolean
}

/** Describes how to perform an update. */
export interface UpdatePlan {
  readonly subresource: string
  /**
   * Builds the new object, as a private copy, from the current one (undefined if it does not exist). May throw
   * StatusErrors.
   */
  readonly transform: (current: KubeObject | undefined) => KubeObject
  /** Leaves metadata.generation unchanged, as status writes and bindings do. */
  readonly keepsGeneration?: boolean
  /** Whether a missing object may be created. */
  readonly mayCreate: boolean
  /**
   * Converts between the object and the body that admission sees, for subresources with their own kind (Scale). 'done'
   * means that admission has already run. By default admission sees the object itself.
   */
  readonly reviewed?: 'done' | { of(object: KubeObject): KubeObject; into(body: KubeObject, object: KubeObject): void }
  /** A patch's UID is not a precondition. Changing it is rejected like a change to any other immutable field. */
  readonly isPatch?: boolean
  /** The subresource's strategy. Defaults to the kind's. */
  readonly strategy?: Pick<Strategy<KubeObject>, 'prepareForUpdate' | 'validateUpdate'>
}

export interface Updated {
  readonly object: KubeObject
  readonly created: boolean
}

const serverOnlyFields = ['deletionTimestamp', 'deletionGracePeriodSeconds', 'selfLink'] as const
const generateAttemptsMax = 8
const conflictRetriesMax = 60

/**
 * Called after each change is stored. `resource` is that of the changed object, which may differ from the request's.
 */
export type ChangeListener = (context: RequestContext, resource: string, change: ObjectChange) => void

/** The dependencies that all stores share. */
export interface StoreParts {
  readonly process: Process
  readonly storage: Storage
  readonly stored: ObjectCodec
  readonly admission: Pick<Admission, 'admit' | 'validate'>
  /** --allow-privileged. Default true. */
  readonly allowsPrivileged?: boolean
  readonly leases: Leases
  readonly hooksFor: (kind: Kind) => StoreHooks | undefined
  readonly onChange?: ChangeListener | undefined
  /** The cached controller of an object, if it is of another kind. */
  readonly controllerOf?: (object: KubeObject) => Precedent | undefined
}

/**
 * The generic registry of one kind, like upstream's genericregistry.Store but driven by the kind's declaration. It
 * takes private copies in the kind's own version, and returns shared objects.
 */
export class Store {
  readonly kind: Kind
  readonly view: View
  readonly cache: WatchCache
  readonly groupResource: GroupResource
  readonly #storedKind: Kind
  /** The stored kind's strategy, with overrides from the served kind. */
  readonly #strategy: Strategy<KubeObject>
  readonly #parts: StoreParts
  readonly #prefix: string

  constructor(view: View, storedKind: Kind, cache: WatchCache, parts: StoreParts) {
    this.kind = view.kind
    this.view = view
    this.cache = cache
    this.groupResource = { group: view.kind.group, resource: view.kind.plural }
    this.#storedKind = storedKind
    this.#strategy = { ...storedKind.strategy, ...view.kind.storedAs?.rules }
    this.#parts = parts
    this.#prefix = storedKind.storagePrefix ?? ''
  }

  /** Reads the latest object from etcd. */
  async get(namespace: string, name: string): Promise<KubeObject> {
    const { kv } = await this.#parts.storage.read(storageKey(this.#prefix, namespace, name))
    if (!kv) throw notFound(this.groupResource, name)
    return this.#shown(await this.#decode(kv))
  }

  /** Reads the object from the watch cache. */
  cached(namespace: string, name: string): KubeObject | undefined {
    const object = this.cache.get(cacheKey(namespace, name))
    return object && this.view.fromStored(object)
  }

  /** `given` must be a private copy with defaults applied and a namespace that matches the request. */
  async create(
    context: RequestContext,
    given: KubeObject,
    options: WriteOptions,
    subresource = '',
  ): Promise<KubeObject> {
    const strategyContext = this.#strategyContext(context, options.dryRun)
    let object = this.#kept(given)
    this.applyDefaults(object)
    roundAmounts(object, this.#strategy, () => this.#precedent(object))
    this.#tidyOwners(object, context)
    for (const field of serverOnlyFields) if (field in object.metadata) delete object.metadata[field]
    if (!options.managed)
      object = this.#tracked(undefined, object, {
        manager: options.fieldManager,
        timestamp: strategyContext.timestamp,
        subresource,
      })
    const attributes = this.#attributes(
      context,
      'CREATE',
      object,
      undefined,
      options.dryRun,
      subresource,
      undefined,
      optionsObject('CreateOptions', options),
    )
    try {
      await this.#parts.admission.admit(attributes)
    } catch (error) {
      reportRefusal(attributes, error)
      throw error
    }
    // Mutating admission must not change the object's namespace.
    if ((object.metadata.namespace ?? '') !== attributes.namespace)
      throw badRequest('the namespace of the provided object does not match the namespace sent on the request')
    const generated = !object.metadata.name && Boolean(object.metadata.generateName)
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.#createOnce(
          context,
          generated ? { ...object, metadata: extensibleCopy(object.metadata) } : object,
          options,
          strategyContext,
          attributes,
        )
      } catch (error) {
        reportRefusal(attributes, error)
        if (!generated || !isAlreadyExists(error)) throw error
        if (attempt >= generateAttemptsMax)
          throw generateNameConflict(this.groupResource, error.status.details?.name ?? '', 1)
      }
    }
  }

  async #createOnce(
    context: RequestContext,
    object: KubeObject,
    options: WriteOptions,
    strategyContext: StrategyContext,
    attributes: AdmissionAttributes,
  ): Promise<KubeObject> {
    const strategy = this.#strategy
    const { metadata } = object
    metadata.creationTimestamp = strategyContext.timestamp
    metadata.uid = strategyContext.uuid()
    if (!metadata.name && metadata.generateName) metadata.name = generatedName(metadata.generateName, strategyContext)
    // A missing name is rejected below, after the strategy has run.
    metadata.name ??= ''
    const hooks = this.#parts.hooksFor(this.#storedKind)
    const finish = hooks?.beginCreate && (await hooks.beginCreate(object, options.dryRun))
    let written = false
    try {
      prepareCreate(object, strategy, this.kind.release, strategyContext)
      const errors = strategy.anyMetadata ? [] : validateMetadata(metadata, this.kind.namespaced, strategy, object)
      if (strategy.validate)
        errors.push(...this.#validate(context, object, undefined, () => strategy.validate!(object)))
      errors.push(...largeIntegerErrors(context, this.kind, object))
      this.#throwInvalid(context, metadata.name ?? '', errors, object)
      if (strategy.anyMetadata || strategy.anyGenerateName)
        this.#throwInvalid(context, metadata.name ?? '', validateMetadata(metadata, this.kind.namespaced, commonRules))
      this.#warn(context, object, undefined)
      strategy.canonicalize?.(object)
      await this.#parts.admission.validate({ ...attributes, object, name: metadata.name ?? '' })
      if (!options.dryRun && metadata.resourceVersion && metadata.resourceVersion !== '0')
        throw new StatusError(failure(500, '', 'resourceVersion should not be set on objects to be created'))
      if (!options.dryRun) delete metadata.resourceVersion
      const key = storageKey(this.#prefix, metadata.namespace, metadata.name ?? '')
      if (options.dryRun) {
        const { kv } = await this.#parts.storage.read(key)
        if (kv) throw this.#exists(kv, metadata.name ?? '')
        return this.#shown(object)
      }
      const outcome = await this.#write(context, key, undefined, object)
      if (!('kv' in outcome)) throw this.#exists(outcome.current, metadata.name ?? '')
      written = true
      return this.#shown(await this.#decode(outcome.kv))
    } finally {
      finish?.(written)
    }
  }

  /**
   * Updates the object, or creates it if the plan allows, with optimistic concurrency. On conflict, the transform is
   * rerun on the latest object.
   */
  async update(
    context: RequestContext,
    namespace: string,
    name: string,
    plan: UpdatePlan,
    options: WriteOptions,
  ): Promise<Updated> {
    const key = storageKey(this.#prefix, namespace, name)
    let current: KeyValue | undefined = this.cache.entry(cacheKey(namespace, name))
    let fresh = false
    const reread = async (): Promise<void> => {
      current = (await this.#parts.storage.read(key)).kv
      fresh = true
    }
    if (!current) await reread()
    for (let attempt = 0; ; attempt++) {
      const outcome = await this.#updateOnce(context, namespace, name, key, current, plan, options).catch(
        async (error: unknown) => {
          // The cache may be stale, so fail only after retrying with the object from etcd.
          if (fresh || !(error instanceof StatusError)) throw error
          const was = current?.modRevision
          await reread()
          if (current?.modRevision === was) throw error
          return 'again' as const
        },
      )
      if (outcome === 'again') continue
      if (!('current' in outcome)) return outcome
      if (attempt >= conflictRetriesMax) throw conflict(this.groupResource, name)
      current = outcome.current
      fresh = true
    }
  }

  async #updateOnce(
    context: RequestContext,
    namespace: string,
    name: string,
    key: string,
    current: KeyValue | undefined,
    plan: UpdatePlan,
    options: WriteOptions,
  ): Promise<Updated | { readonly current: KeyValue | undefined }> {
    if (!current) {
      if (!plan.mayCreate) throw notFound(this.groupResource, name)
      return this.#createByUpdate(context, namespace, name, plan, options)
    }
    const old = await this.#decode(current)
    const strategy = this.#strategy
    const endpoint = plan.strategy ?? strategy
    const strategyContext = this.#strategyContext(context, options.dryRun)
    let object = this.#kept(plan.transform(this.#shown(old)))
    noteSentFields(context, old, object)
    if (plan.subresource === 'status') this.#defaultBeside(object, old)
    else this.applyDefaults(object)
    roundAmounts(object, strategy, () => this.#precedent(object, old))
    this.#tidyOwners(object, context)
    if (!options.managed)
      object = this.#tracked(old, object, {
        manager: options.fieldManager,
        timestamp: strategyContext.timestamp,
        subresource: plan.subresource,
      })
    const { metadata } = object
    const version = metadata.resourceVersion ?? ''
    if (version === '' || version === '0') {
      if (!strategy.allowUnconditionalUpdate && plan.subresource === '' && !options.managed)
        throw invalid({ group: this.kind.group, kind: this.kind.plural }, name, [
          fieldInvalid('metadata.resourceVersion', 0, 'must be specified for an update'),
        ])
    } else if (version !== String(current.modRevision))
      throw /^\d+$/.test(version)
        ? conflict(this.groupResource, name)
        : new StatusError(failure(500, '', `strconv.ParseUint: parsing ${quote(version)}: invalid syntax`))
    if (metadata.uid && metadata.uid !== old.metadata.uid && !plan.isPatch) {
      throw conflict(
        this.groupResource,
        name,
        `StorageError: invalid object, Code: 4, Key: ${key.replace(/^\/registry/, '')}, ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: UID in precondition: ${metadata.uid}, UID in object meta: ${old.metadata.uid}`,
      )
    }
    const body = typeof plan.reviewed === 'object' ? plan.reviewed : undefined
    const attributes = this.#attributes(
      context,
      'UPDATE',
      body ? body.of(object) : object,
      body ? body.of(old) : old,
      options.dryRun,
      plan.subresource,
      undefined,
      optionsObject('UpdateOptions', options),
    )
    if (plan.reviewed !== 'done') await this.#parts.admission.admit(attributes)
    body?.into(attributes.object!, object)
    const hooks = this.#parts.hooksFor(this.#storedKind)
    const finish = plan.subresource === '' ? await hooks?.beginUpdate?.(object, old, options.dryRun) : undefined
    let written = false
    try {
      metadata.resourceVersion = String(current.modRevision)
      prepareUpdate(object, old, strategy, this.kind.release, strategyContext, endpoint)
      // selfLink is cleared on storage.
      if (!options.dryRun) delete object.metadata.selfLink
      // Built-in kinds treat an empty list as absent. For custom resources the difference may matter.
      const specsEqual = this.kind.custom ? jsonEqual : decodedEqual
      if (
        strategy.generationOf &&
        !plan.keepsGeneration &&
        !specsEqual(strategy.generationOf(object), strategy.generationOf(old))
      )
        object.metadata.generation = (old.metadata.generation ?? 0) + 1
      // prepareForUpdate may have replaced the object's metadata.
      const errors = validateMetadataUpdate(object.metadata, old.metadata, this.kind.namespaced, strategy, object)
      if (endpoint.validateUpdate)
        errors.push(...this.#validate(context, object, old, () => endpoint.validateUpdate!(object, old)))
      errors.push(...largeIntegerErrors(context, this.kind, object, old))
      this.#throwInvalid(context, name, errors, object, old)
      if (plan.subresource === '') this.#warn(context, object, old)
      strategy.canonicalize?.(object)
      if (plan.reviewed !== 'done') await this.#parts.admission.validate(attributes)
      if (isUnchanged(object, old) && !this.#isStale(current)) return { object: this.#shown(old), created: false }
      if (deletesImmediately(this.#storedKind, object, old))
        return await this.#removeByUpdate(context, key, current, object, options)
      if (options.dryRun) return { object: this.#shown(object), created: false }
      const outcome = await this.#write(context, key, current, object)
      if (!('kv' in outcome)) return outcome
      written = true
      return { object: this.#shown(await this.#decode(outcome.kv)), created: false }
    } finally {
      finish?.(written)
    }
  }

  async #createByUpdate(
    context: RequestContext,
    namespace: string,
    name: string,
    plan: UpdatePlan,
    options: WriteOptions,
  ): Promise<Updated> {
    const object = plan.transform(undefined)
    if (object.metadata.resourceVersion && object.metadata.resourceVersion !== '0')
      throw conflict(this.groupResource, name)
    if (object.metadata.uid)
      throw conflict(
        this.groupResource,
        name,
        `Precondition failed: UID in precondition: ${object.metadata.uid}, UID in object meta: `,
      )
    object.metadata.name = name
    if (this.kind.namespaced) object.metadata.namespace = namespace
    this.applyDefaults(object)
    return { object: await this.create(context, object, options), created: true }
  }

  /** Deletes the object, because this update removed its last finalizer. */
  async #removeByUpdate(
    context: RequestContext,
    key: string,
    current: KeyValue,
    object: KubeObject,
    options: WriteOptions,
  ): Promise<Updated | { readonly current: KeyValue | undefined }> {
    if (options.dryRun) return { object: this.#shown(object), created: false }
    const outcome = await this.#removeKey(context, key, current)
    if (outcome.revision === undefined) return { current: outcome.current }
    this.#parts.hooksFor(this.#storedKind)?.afterDelete?.(object)
    return { object: this.#shown(withVersion(object, outcome.revision)), created: false }
  }

  /** Warns that a delete without a propagation policy orphans dependents, for kinds where that is the default. */
  warnOfOrphans(context: RequestContext, options: DeleteOptions): void {
    const { orphanWarning } = this.#strategy
    if (orphanWarning && options.propagationPolicy === undefined && options.orphanDependents === undefined)
      context.warnings.add(orphanWarning)
  }

  /** Deletes the object or starts its deletion. Returns its last state and whether it was removed. */
  async delete(
    context: RequestContext,
    namespace: string,
    name: string,
    options: DeleteOptions,
  ): Promise<{ readonly object: KubeObject; readonly gone: boolean }> {
    this.warnOfOrphans(context, options)
    validateDeleteOptions(options)
    const dryRun = (options.dryRun?.length ?? 0) > 0
    const key = storageKey(this.#prefix, namespace, name)
    const strategyContext = this.#strategyContext(context, dryRun)
    let { kv: current } = await this.#parts.storage.read(key)
    for (let attempt = 0; attempt <= conflictRetriesMax; attempt++) {
      if (!current) throw notFound(this.groupResource, name)
      const old = await this.#decode(current)
      // Upstream's error names the kind here instead of the resource. Kinds with their own finalization use different
      // messages.
      if (this.#storedKind.strategy.isHeld) checkHeldPreconditions(options, old, this.groupResource, name)
      else checkPreconditions(options, old, { group: this.#storedKind.group, resource: this.#storedKind.kind }, name)
      const attributes = this.#attributes(context, 'DELETE', undefined, old, dryRun, '', name, {
        ...options,
        kind: 'DeleteOptions',
        apiVersion: 'meta.k8s.io/v1',
      })
      await this.#parts.admission.admit(attributes)
      const begun = beginDeletion(this.#storedKind, old, options, strategyContext)
      if (begun.outcome === 'pending') return { object: this.#shown(old), gone: false }
      await this.#parts.admission.validate(attributes)
      const { object } = begun
      object.metadata.finalizers = collectionFinalizers(this.#storedKind, object, options)
      if (object.metadata.finalizers.length === 0) delete object.metadata.finalizers
      const held =
        (object.metadata.finalizers?.length ?? 0) > 0 || (this.#storedKind.strategy.isHeld?.(object) ?? false)
      if (begun.outcome === 'at-once' && held) markDeleted(this.#storedKind, object, strategyContext)
      const goes = !held && (begun.outcome === 'at-once' || object.metadata.deletionGracePeriodSeconds === 0)
      if (dryRun) return { object: this.#shown(goes && begun.outcome === 'at-once' ? old : object), gone: goes }
      if (!goes && isUnchanged(object, old)) return { object: this.#shown(old), gone: false }
      if (goes) {
        const outcome = await this.#removeKey(context, key, current)
        if (outcome.revision !== undefined) {
          this.#parts.hooksFor(this.#storedKind)?.afterDelete?.(object)
          return {
            object: this.#shown(withVersion(begun.outcome === 'at-once' ? old : object, outcome.revision)),
            gone: true,
          }
        }
        current = outcome.current
      } else {
        const outcome = await this.#write(context, key, current, object)
        if ('kv' in outcome) return { object: this.#shown(await this.#decode(outcome.kv)), gone: false }
        current = outcome.current
      }
    }
    throw conflict(this.groupResource, name)
  }

  #warn(context: RequestContext, object: KubeObject, old: KubeObject | undefined): void {
    for (const warning of this.#strategy.warnings?.(object, old) ?? []) context.warnings.add(warning)
    for (const note of this.#strategy.notSimulated?.(object, old) ?? []) this.#note(context, note)
  }

  #note(context: RequestContext, note: Note): void {
    this.#parts.process.notSimulated(note.feature, note.instead, { manual: note.manual, silent: true })
    context.warnings.add(noteText(note))
  }

  /** Applies the stored kind's defaults to `object` in place. */
  applyDefaults(object: KubeObject): void {
    this.#storedKind.strategy.defaults?.(object)
  }

  /**
   * Decodes a value into the version that the strategy uses: the stored kind, or the served version of a custom
   * resource.
   */
  #decode(kv: KeyValue): KubeObject | Promise<KubeObject> {
    const object = this.#parts.stored.decode(kv)
    if (!this.kind.custom) return object
    const pending = this.view.needsPreparing ? this.view.prepare([object]) : undefined
    return pending ? pending.then(() => this.view.fromStored(object)) : this.view.fromStored(object)
  }

  /** Whether the value uses an outdated storage version or encryption key, so that rewriting it would migrate it. */
  #isStale(kv: KeyValue): boolean {
    if (this.#parts.stored.isStale?.(kv)) return true
    return (
      this.kind.custom !== undefined && this.#parts.stored.decode(kv).apiVersion !== this.kind.custom.storedApiVersion
    )
  }

  #shown(object: KubeObject): KubeObject {
    return this.kind.custom ? object : this.view.fromStored(object)
  }

  #kept(object: KubeObject): KubeObject {
    return this.kind.custom ? object : this.view.toStored(object)
  }

  /** Updates managedFields in the kind and version that the client used. */
  #tracked(old: KubeObject | undefined, object: KubeObject, about: Parameters<typeof trackedUpdate>[3]): KubeObject {
    const { storedAs } = this.kind
    if (!storedAs) return trackedUpdate(this.#storedKind, old, object, about)
    const { managedFields } = trackedUpdate(
      this.kind,
      old && this.view.fromStored(old),
      storedAs.fromStored(object),
      about,
    ).metadata
    return { ...object, metadata: Object.assign(extensibleCopy(object.metadata), { managedFields }) }
  }

  /**
   * Status defaults may read the spec. Parts shared with the stored object must not change, so defaulting sees copies.
   */
  #defaultBeside(object: KubeObject, old: KubeObject): void {
    const target = object as unknown as Record<string, unknown>
    const stored = old as unknown as Readonly<Record<string, unknown>>
    const copy = { ...target }
    const shared: string[] = []
    for (const field in target) {
      const part = target[field]
      if (typeof part !== 'object' || part === null || part !== stored[field]) continue
      copy[field] = cloneJson(part)
      shared.push(field)
    }
    this.applyDefaults(copy as unknown as KubeObject)
    for (const field of shared) copy[field] = target[field]
    Object.assign(target, copy)
  }

  #attributes(
    context: RequestContext,
    operation: AdmissionAttributes['operation'],
    object: KubeObject | undefined,
    oldObject: KubeObject | undefined,
    dryRun: boolean,
    subresource: string,
    name: string | undefined,
    options: object,
  ): AdmissionAttributes {
    const of = object ?? oldObject
    return {
      operation,
      kind: this.#storedKind,
      served: this.kind,
      options,
      subresource,
      name: name ?? of?.metadata.name ?? '',
      namespace: of?.metadata.namespace ?? '',
      object,
      oldObject,
      dryRun,
      context,
    }
  }

  #strategyContext(context: RequestContext, dryRun: boolean): StrategyContext {
    const { clock, random } = this.#parts.process
    const now = clock.now()
    return {
      now,
      timestamp: formatTime(now),
      user: context.user.name,
      requester: context.user,
      dryRun,
      uuid: () => random.uuid(),
      suffix: (length) => random.suffix(length),
      warn: (text) => context.warnings.add(text),
    }
  }

  #tidyOwners(object: KubeObject, context: RequestContext): void {
    const owners = object.metadata.ownerReferences
    if (!owners || owners.length < 2) return
    const kept = withoutDuplicateOwners(owners)
    if (kept.length === owners.length) return
    object.metadata.ownerReferences = kept
    context.warnings.add('metadata.ownerReferences: duplicate entries were removed')
  }

  #validate(
    context: RequestContext,
    object: KubeObject,
    old: KubeObject | undefined,
    run: () => FieldError[],
  ): FieldError[] {
    const errors = withPrivilegedPolicy(this.#parts.allowsPrivileged ?? true, run)
    if (!this.#strategy.ratchets) return errors
    // The precedent is validated without --allow-privileged=false, which therefore applies to stored workloads too.
    return newErrors(
      object,
      errors,
      () => this.#precedent(object, old),
      (text) => context.warnings.add(text),
    )
  }

  #precedent(object: KubeObject, old?: KubeObject): Precedent | undefined {
    return old ? { object: old, strategy: this.#strategy } : this.#parts.controllerOf?.(object)
  }

  #throwInvalid(
    { record }: RequestContext,
    name: string,
    errors: readonly FieldError[],
    object?: KubeObject,
    old?: KubeObject,
  ): void {
    if (record) record.valid = errors.length === 0
    if (errors.length > 0) throw withRejectedWrite(invalid(this.#storedKind, name, errors), { errors, object, old })
  }

  #exists(kv: KeyValue | undefined, name: string): StatusError {
    const error = alreadyExists(this.groupResource, name)
    if (!kv || !this.#parts.stored.decode(kv).metadata.deletionTimestamp) return error
    return new StatusError({ ...error.status, message: `object is being deleted: ${error.status.message}` })
  }

  async #removeKey(context: RequestContext, key: string, current: KeyValue): Promise<Written> {
    const traceChange = this.#changeTracer(context, key, current)
    const outcome = await this.#parts.storage.remove(key, current.modRevision).catch(throwAsStatus)
    if (outcome.revision !== undefined) traceChange(undefined, 0, outcome.revision)
    return outcome
  }

  /** Call before the write: afterwards the cache has dropped the old object, and it would be parsed again. */
  #changeTracer(
    context: RequestContext,
    key: string,
    old: KeyValue | undefined,
  ): (after: KubeObject | undefined, size: number, revision: number) => void {
    const { trace } = this.#parts.process.kernel
    const spanId = trace.current
    const before = old && this.#parts.stored.decode(old)
    return (after, size, revision) => {
      const change: ObjectChange = {
        name: 'object-change',
        key,
        revision,
        before,
        after,
        bytes: size + (old?.value.length ?? 0),
        ...(!context.record && { isIncidental: true }),
      }
      trace.emit(spanId, change)
      const session = context.record?.session
      if (session && after) {
        const write: ClientWrite = { name: 'client-write', session, resource: this.groupResource, before, after }
        trace.emit(0, write)
      }
      this.#parts.onChange?.(context, this.groupResource.resource, change)
    }
  }

  async #write(
    context: RequestContext,
    key: string,
    current: KeyValue | undefined,
    object: KubeObject,
  ): Promise<{ readonly kv: KeyValue } | { readonly current: KeyValue | undefined }> {
    const limit = current ? undefined : exceededLimit(this.#parts.storage.feed, key, object.metadata.namespace)
    if (limit !== undefined) {
      const { groupResource } = this
      throw forbidden(
        groupResource,
        object.metadata.name,
        `this lab is limited to ${limit} ${groupResource.resource}; delete some first`,
      )
    }
    const { custom } = this.kind
    if (custom?.prepareToStored) await custom.prepareToStored(object)
    const value = this.#parts.stored.encode(custom ? custom.toStored(object) : object, key)
    const ttl = this.#storedKind.strategy.timeToLiveSeconds
    const lease = ttl === undefined ? undefined : await this.#parts.leases.forTtl(ttl).catch(throwAsStatus)
    const traceChange = this.#changeTracer(context, key, current)
    const outcome = await this.#parts.storage.write(key, current?.modRevision ?? 0, value, lease).catch(throwAsStatus)
    if (outcome.revision === undefined) return { current: outcome.current }
    traceChange(object, value.length, outcome.revision)
    return {
      kv: {
        key,
        value,
        createRevision: current ? 0 : outcome.revision,
        modRevision: outcome.revision,
        version: 0,
        lease: lease ?? 0,
      },
    }
  }
}

/** Rethrows an etcd error as a StatusError. */
function throwAsStatus(error: unknown): never {
  throw error instanceof StatusError ? error : internalError(error instanceof Error ? error.message : String(error))
}

/** Builds the CreateOptions or UpdateOptions API object. */
function optionsObject(
  kind: 'CreateOptions' | 'UpdateOptions',
  { dryRun, fieldManager, fieldValidation }: WriteOptions,
): object {
  return {
    kind,
    apiVersion: 'meta.k8s.io/v1',
    ...(dryRun ? { dryRun: ['All'] } : {}),
    fieldManager,
    ...(fieldValidation === undefined ? {} : { fieldValidation }),
  }
}

const nameLengthMax = 63
const suffixLength = 5

function generatedName(base: string, context: StrategyContext): string {
  return base.slice(0, nameLengthMax - suffixLength) + context.suffix(suffixLength)
}

function checkPreconditions(
  { preconditions }: DeleteOptions,
  { metadata }: KubeObject,
  resource: GroupResource,
  name: string,
): void {
  if (preconditions?.uid && preconditions.uid !== metadata.uid) {
    throw conflict(
      resource,
      name,
      `the UID in the precondition (${preconditions.uid}) does not match the UID in record (${metadata.uid}). The object might have been deleted and then recreated`,
    )
  }
  if (preconditions?.resourceVersion && preconditions.resourceVersion !== metadata.resourceVersion) {
    throw conflict(
      resource,
      name,
      `the ResourceVersion in the precondition (${preconditions.resourceVersion}) does not match the ResourceVersion in record (${metadata.resourceVersion}). The object might have been modified`,
    )
  }
}

/**
 * Checks preconditions for kinds with their own delete logic (namespaces and CRDs), with the storage layer's messages.
 */
function checkHeldPreconditions(
  { preconditions }: DeleteOptions,
  { metadata }: KubeObject,
  resource: GroupResource,
  name: string,
): void {
  if (preconditions?.uid && preconditions.uid !== metadata.uid)
    throw conflict(
      resource,
      name,
      `Precondition failed: UID in precondition: ${preconditions.uid}, UID in object meta: ${metadata.uid}`,
    )
  if (preconditions?.resourceVersion && preconditions.resourceVersion !== metadata.resourceVersion) {
    throw conflict(
      resource,
      name,
      `Precondition failed: ResourceVersion in precondition: ${preconditions.resourceVersion}, ResourceVersion in object meta: ${metadata.resourceVersion}`,
    )
  }
}
