/** Runs the API server's own validation on a copy of an object. It sends no request, and draws no random number. */
import type { CustomResourceDefinition } from '../../../api/generated/types.ts'
import { apiVersionOf, type Kind, type StrategyContext } from '../../../api/kinds/kind.ts'
import { kindsOf } from '../../../api/kinds/registry.ts'
import { decodeTyped } from '../../../api/machinery/codec/typed.ts'
import type { FieldError } from '../../../api/machinery/field-error.ts'
import type { JsonObject } from '../../../api/machinery/json-value.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { defaultRelease } from '../../../api/machinery/releases.ts'
import { mustSchemaOf } from '../../../api/machinery/schema.ts'
import type { Conversion } from '../../../control-plane/apiserver/apiextensions/conversion.ts'
import { customKind } from '../../../control-plane/apiserver/apiextensions/custom-kind.ts'
import {
  commonRules,
  validateMetadata,
  validateMetadataUpdate,
  withoutDuplicateOwners,
} from '../../../control-plane/apiserver/registry/metadata-validation.ts'
import { prepareCreate, prepareUpdate } from '../../../control-plane/apiserver/registry/preparation.ts'
import { newErrors, roundAmounts } from '../../../control-plane/apiserver/registry/ratcheting.ts'
import type { DiscoveredResource } from './cluster-state.ts'

/** Adds to a defaulted object what admission and allocation would add, and returns the errors that they find. */
export type AdmissionCompletion = (kind: Kind, object: KubeObject, old: KubeObject | undefined) => readonly FieldError[]

export interface Validated {
  /** As validation saw it, with its defaults. */
  readonly object: KubeObject
  readonly errors: FieldError[]
}

const context: StrategyContext = {
  ...{ now: 0, timestamp: '1970-01-01T00:00:00Z', user: '', dryRun: true },
  uuid: () => '0',
  suffix: (length) => 'x'.repeat(length),
}

/** Stands in for a conversion webhook too, which a check must not call. */
const renaming: Conversion = {
  storedApiVersion: '',
  fromStored: (object, apiVersion) => ({ ...object, apiVersion }),
  toStored: (object) => object,
}

/** By the version's object in the watch cache, which an update of the definition replaces. */
const customKinds = new WeakMap<object, Kind>()

function customKindOf(definition: CustomResourceDefinition, name: string): Kind | undefined {
  const version = definition.spec.versions.find((each) => each.name === name)
  if (!version) return undefined
  // A definition in a manifest has no status yet.
  const accepted = { ...definition, status: { acceptedNames: definition.spec.names } }
  if (!customKinds.has(version)) customKinds.set(version, customKind(accepted, version, renaming))
  return customKinds.get(version)
}

export const servedKind = ({ builtIn, definition, version }: DiscoveredResource): Kind | undefined =>
  builtIn ?? (definition && customKindOf(definition, version))

function storedKind(kind: Kind): Kind {
  const { storedAs, release = defaultRelease } = kind
  const isIt = (each: Kind): boolean => !each.storedAs && each.group === storedAs?.group && each.kind === storedAs.kind
  return (storedAs && kindsOf(release).find(isIt)) ?? kind
}

/** Decodes a private copy, in the form that the kind's strategy takes. */
function decoded(kind: Kind, value: unknown): KubeObject {
  const { object } =
    kind.custom?.decode(value as JsonObject) ?? decodeTyped(value, mustSchemaOf(kind.schema), undefined, kind.release)
  const copy = { metadata: {}, ...structuredClone(object), apiVersion: apiVersionOf(kind), kind: kind.kind }
  if (!kind.storedAs) return copy as KubeObject
  kind.strategy.defaults?.(copy as KubeObject)
  return structuredClone(kind.storedAs.toStored(copy as KubeObject))
}

/** Validates a value as a new object, or as an update of the stored object `old`. Throws DecodeError. */
export function validate(kind: Kind, value: unknown, old?: KubeObject, complete?: AdmissionCompletion): Validated {
  const { namespaced, release } = kind
  const strategy = { ...storedKind(kind).strategy, ...kind.storedAs?.rules }
  const precedent = old && { object: old, strategy }
  const object = decoded(kind, value)
  const { metadata } = object
  metadata.name ||= metadata.generateName ? `${metadata.generateName.slice(0, 58)}x` : ''
  metadata.namespace = namespaced ? metadata.namespace || (old?.metadata.namespace ?? 'default') : ''
  if (metadata.ownerReferences) metadata.ownerReferences = withoutDuplicateOwners(metadata.ownerReferences)
  strategy.defaults?.(object)
  roundAmounts(object, strategy, () => precedent)
  const errors = [...(complete?.(kind, object, old) ?? [])]
  if (!old) {
    metadata.uid ||= context.uuid()
    prepareCreate(object, strategy, release, context)
    errors.push(...validateMetadata(metadata, namespaced, strategy.anyMetadata ? commonRules : strategy, object))
    return { object, errors: [...errors, ...(strategy.validate?.(object) ?? [])] }
  }
  metadata.resourceVersion = old.metadata.resourceVersion ?? '1'
  prepareUpdate(object, old, strategy, release, context)
  errors.push(...validateMetadataUpdate(object.metadata, old.metadata, namespaced, strategy, object))
  const own = strategy.validateUpdate?.(object, old) ?? []
  const ratcheted = newErrors(
    object,
    own,
    () => precedent,
    () => {},
  )
  return { object, errors: [...errors, ...ratcheted] }
}

/** Validates a built-in kind without admission and allocation. Throws DecodeError. */
export function validationErrors({ builtIn }: DiscoveredResource, value: unknown, old?: KubeObject): FieldError[] {
  return builtIn ? validate(builtIn, value, old).errors : []
}
