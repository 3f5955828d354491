import type { RehearsalObject } from '../../../../preload/contract/rehearsal.ts'
import { apiVersionOf, type Kind } from '../../../api/kinds/kind.ts'
import { kindsOf } from '../../../api/kinds/registry.ts'
import { DecodeError } from '../../../api/machinery/codec/json.ts'
import { decodeTyped } from '../../../api/machinery/codec/typed.ts'
import { dropDisabledFields } from '../../../api/machinery/disabled-fields.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import { fieldErrorText, type FieldError } from '../../../api/machinery/field-error.ts'
import { parseGroupVersion, type KubeObject, type Unstructured } from '../../../api/machinery/object.ts'
import type { Release } from '../../../api/machinery/releases.ts'
import { schemaOf } from '../../../api/machinery/schema.ts'
import { definedKinds, InputError, placeOf } from '../../../cli/manifests/manifest.ts'
import type { ReadManifest } from '../../../cli/manifests/read-paths.node.ts'
import { validateMetadata } from '../../../control-plane/apiserver/registry/metadata-validation.ts'
import { hooksOf } from '../../../experiments/rehearsal/input/objects.ts'

const problemsMax = 20
/** A rehearsal installs these CRDs itself. */
const gatewayGroup = 'gateway.networking.k8s.io'

/** An object or field of the input that the rehearsal left out. */
export interface Omission {
  /** Such as `ServiceMonitor web`. */
  readonly object: string
  readonly source: string
  readonly reason: string
}

export interface ValidateOptions {
  readonly release: Release
  readonly namespace: string
  readonly skipUnknownKinds?: boolean | undefined
  readonly ignoreUnknownFields?: boolean | undefined
}

const labelOf = ({ kind, metadata }: Unstructured): string => `${kind} ${metadata.name ?? metadata.generateName}`

export const omissionOf = ({ object, source }: ReadManifest, reason: string): Omission => ({
  object: labelOf(object),
  source,
  reason,
})

/**
 * Runs the API server's own decoding and validation before any cluster starts, where the file and line are known.
 * Admission and custom resources' schemas are left to the runs. Throws InputError with all problems.
 */
export function validateManifests(
  manifests: readonly ReadManifest[],
  options: ValidateOptions,
): { accepted: ReadManifest[]; omitted: Omission[] } {
  const kinds = kindsOf(options.release)
  const custom = new Set(manifests.flatMap(({ object }) => definedKinds(object)))
  const accepted: ReadManifest[] = []
  const omitted: Omission[] = []
  const problems: string[] = []
  const advice = new Set<string>()
  const seen = new Map<string, ReadManifest>()
  for (const manifest of manifests) {
    let { object } = manifest
    const hooks = hooksOf(object as RehearsalObject)
    // An install or upgrade never creates a chart's tests or its other hooks.
    if (hooks.length > 0 && !hooks.some((hook) => /-(install|upgrade)$/.test(hook))) continue
    const { apiVersion = '', metadata } = object
    const { group } = parseGroupVersion(apiVersion)
    const problem = (text: string, field?: string): void =>
      void problems.push(`${placeOf(manifest, field)}: ${labelOf(object)}: ${text}`)
    const kind = kinds.find((each) => each.kind === object.kind && apiVersionOf(each) === apiVersion)
    if (!kind && group !== gatewayGroup && !custom.has(`${apiVersion}/${object.kind}`)) {
      const builtIn = builtInProblem(object, kinds, options.release)
      if (options.skipUnknownKinds)
        omitted.push(omissionOf(manifest, builtIn ?? `no CustomResourceDefinition for ${apiVersion}`))
      else if (builtIn) problem(builtIn, 'apiVersion')
      else {
        problem(`no CustomResourceDefinition for this kind in ${apiVersion}`, 'kind')
        advice.add("Add each CRD's file to the paths, or leave these objects out with --skip-unknown-kinds.")
      }
      continue
    }
    const namespace = kind?.namespaced === false ? '' : metadata.namespace || options.namespace
    const key = [group, object.kind, namespace, metadata.name, ...hooks].join('/')
    const earlier = metadata.name ? seen.get(key) : undefined
    if (earlier) {
      if (!jsonEqual(earlier.object, object)) problem(`is also defined at ${placeOf(earlier)}, differently`)
      continue
    }
    seen.set(key, manifest)
    try {
      const decoded = kind && decodeTyped<Unstructured>(object, schemaOf(kind.schema)!, undefined, options.release)
      for (const field of decoded?.unknownFields ?? []) {
        object = decoded!.object
        if (options.ignoreUnknownFields) omitted.push(omissionOf(manifest, `the unknown field ${field}`))
        else {
          problem(`unknown field "${field}"`, field)
          advice.add('Correct unknown fields, or drop them with --ignore-unknown-fields.')
        }
      }
      for (const error of decoded ? createErrors(kind, decoded.object, namespace) : [])
        problem(fieldErrorText(error), error.field)
    } catch (error) {
      if (!(error instanceof DecodeError)) throw error
      problem(error.message.replace(/^json: /, ''), mismatchedField(object, error))
    }
    accepted.push({ ...manifest, object })
    if (problems.length > problemsMax) break
  }
  if (problems.length > problemsMax) problems.splice(problemsMax, Infinity, 'There are more problems.')
  if (problems.length > 0) throw new InputError(...problems, ...advice)
  return { accepted, omitted }
}

/** Undefined if a CustomResourceDefinition could supply the kind. */
function builtInProblem({ apiVersion = '', kind }: Unstructured, kinds: readonly Kind[], release: Release) {
  const { group } = parseGroupVersion(apiVersion)
  if (group.includes('.') && !kinds.some((each) => each.group === group)) return undefined
  const served = kinds.find((each) => each.kind.toLowerCase() === kind!.toLowerCase())
  const instead = served ? `; use kind ${served.kind} in ${apiVersionOf(served)}` : ''
  return `Kubernetes ${release} has no kind ${kind} in ${apiVersion}${instead}`
}

function createErrors(kind: Kind, decoded: KubeObject, namespace: string): FieldError[] {
  // Another version's rules apply after a conversion, which is the API server's work.
  if (kind.storedAs) return []
  const { strategy } = kind
  const object = structuredClone(decoded)
  const uid = '00000000-0000-4000-8000-000000000000'
  const name = object.metadata.name || `${object.metadata.generateName?.slice(0, 58)}xxxxx`
  Object.assign(object.metadata, { name, namespace, uid })
  strategy.defaults?.(object)
  if (strategy.disabledFields) dropDisabledFields(object, undefined, strategy.disabledFields, kind.release)
  strategy.prepareForCreate?.(object, {
    ...{ now: 0, timestamp: '1970-01-01T00:00:00Z', user: 'kubernetes-admin', dryRun: true },
    ...{ uuid: () => uid, suffix: (length) => 'x'.repeat(length) },
  })
  return [
    ...(strategy.anyMetadata ? [] : validateMetadata(object.metadata, kind.namespaced, strategy, object)),
    ...(strategy.validate?.(object) ?? []),
  ]
}

/** Go's message has the field's path without list indexes, so look for the value along that path. */
function mismatchedField(object: Unstructured, { message, mismatch }: DecodeError): string {
  const steps = / struct field \w*\.(\S+) of type/.exec(message)?.[1]?.split('.') ?? []
  const find = (value: unknown, depth: number): string | undefined => {
    if (depth >= steps.length && value === mismatch?.value) return ''
    if (typeof value !== 'object' || value === null) return undefined
    const isList = Array.isArray(value)
    for (const [key, item] of Object.entries(value)) {
      if (!isList && depth < steps.length && key !== steps[depth]) continue
      const rest = find(item, isList ? depth : depth + 1)
      if (rest !== undefined) return (isList ? `[${key}]` : `.${key}`) + rest
    }
    return undefined
  }
  return find(object, 0)?.slice(1) ?? ''
}
