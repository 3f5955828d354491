/** Finds what the API server's own validation would refuse in one object of an editor's text. */
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import type { ManifestMistake, TextRange } from '../../../../preload/contract/manifest-check.ts'
import type { Kind } from '../../../api/kinds/kind.ts'
import { DecodeError } from '../../../api/machinery/codec/json.ts'
import type { FieldError } from '../../../api/machinery/field-error.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { portsOf } from '../../../control-plane/apiserver/allocation/node-port-selection.ts'
import { joined, prose, withFullStop, type Prose } from '../../../text/marked-text.ts'
import { code, plain } from '../base/advice.ts'
import type { ClusterState, DiscoveredResource } from '../base/cluster-state.ts'
import { servedKind, validate } from '../base/validation.ts'
import type { Document } from './document.ts'
import { explainError, immutableFields, immutableText, updateOnlyTest, type InvalidField } from './invalid.ts'
import { nameIn, namespaceOf } from './manifests.ts'
import { mistakesMax } from './mistake.ts'
import { isAllocatedIn } from './refusal-texts.ts'
import { keyRange, rangeOf, scalarFix, valueRange } from './ranges.ts'
import { completionIn, mutatorOf, portRangeErrors } from './validate-admission.ts'
import { rootCauses, type ErrorCause } from './validate-causes.ts'
import { Places, textOf, type EntryPlace } from './validate-place.ts'
import { identityOf, requestFor, type SentObject, type Sending } from './validate-request.ts'

/** Explaining an error can take another validation, so these limits keep a check linear. */
const errorsMax = 200
const changesMax = 10

const stateRule = 'The API server would refuse this, because of what is already in the cluster.'

/** The kinds that change how the objects after them are admitted. */
const admissionKinds = /^(?:LimitRange|Mutating(?:WebhookConfiguration|AdmissionPolicy(?:Binding)?))$/

const dataKinds = /^(?:PersistentVolume(?:Claim)?|CustomResourceDefinition)$/

function rangeAt(document: Document, { entry, part }: EntryPlace): TextRange {
  if (!entry) return rangeOf(document, '')
  return part === 'value' ? valueRange(document, entry) : keyRange(document, entry)
}

const afterApplying = (kind: string): string => `That may change once the ${plain(kind)} above has been applied`

/** Says why the server may accept the object after all. */
function doubtAbout(
  cluster: ClusterState,
  { value: own, resource }: Document,
  kind: Kind,
  { value, old }: SentObject,
  sending: Sending,
  others: readonly Document[],
): Prose | undefined {
  const mutator = mutatorOf(cluster, kind, value, old)
  if (mutator) return prose`The API server may still accept it, because ${mutator} can change it first`
  const { metadata, spec } = resource?.definition ?? {}
  const isStoredVersion = spec?.versions.some(({ name, storage }) => storage && name === kind.version)
  if (old && spec?.conversion?.strategy === 'Webhook' && !isStoredVersion)
    return 'The API server may still accept it, because a webhook converts the live object to this version'
  const identity = identityOf(own, sending.namespace)
  const earlier = others.find(
    ({ value: other, resource: type }) =>
      (admissionKinds.test(type?.kind ?? '') && (type?.kind !== 'LimitRange' || kind.kind === 'Pod')) ||
      (type?.kind === 'CustomResourceDefinition' &&
        (other as Partial<KubeObject>).metadata?.name === metadata?.name &&
        cluster.resourceAt({ group: kind.group, resource: kind.plural })?.definition !== undefined) ||
      (old !== undefined && type === resource && identityOf(other, sending.namespace) === identity),
  )
  return earlier && afterApplying(earlier.resource?.kind ?? '')
}

/** Says so if a node port is taken by a Service that the text changes first. */
function portDoubt(
  { snapshot }: ClusterState,
  { detail, badValue }: FieldError,
  sending: Sending,
  others: readonly Document[],
): string | undefined {
  const holdsPort = (other: Document): boolean =>
    other.resource?.builtIn?.kind === 'Service' &&
    portsOf(
      snapshot.get('Service', String(nameIn(other)), namespaceOf(other, sending.namespace)) ?? undefined,
    ).includes(Number(badValue))
  return isAllocatedIn(detail) && others.some(holdsPort) ? afterApplying('Service') : undefined
}

function mistakesIn(
  cluster: ClusterState,
  document: Document,
  resource: DiscoveredResource,
  sending: Sending,
  others: readonly Document[],
): ManifestMistake[] {
  const kind = servedKind(resource)
  // A review is answered by a handler of its own, and not stored.
  if (!kind?.verbs.includes('get')) return []
  const request = requestFor(cluster, kind, document.value, sending)
  const { value, old, isEdit } = request
  const complete = completionIn(cluster)
  const { object, errors } = validate(kind, value, old, complete)
  const uncertain = errors.length === 0 ? portRangeErrors(cluster, kind, value, old) : []
  if (errors.length + uncertain.length === 0) return []

  const places = new Places(document)
  const isUpdateOnly = old ? updateOnlyTest(validate(kind, object, undefined, complete).errors) : () => false
  const causesOf = (error: FieldError): ErrorCause[] => {
    if (!old || !isUpdateOnly(error) || uncertain.includes(error)) return [{ ...places.ofError(object, error), error }]
    const fields = kind.custom || kind.storedAs ? [] : immutableFields(resource, object, old, error, changesMax)
    return (fields.length > 0 ? fields : [error.field]).map((changed) => ({
      ...places.ofChange(object, old, changed),
      error,
      changed,
    }))
  }
  // An invalid value is the better explanation of a line that is also immutable.
  const sorted = [...errors.filter((each) => !isUpdateOnly(each)), ...errors.filter(isUpdateOnly), ...uncertain]
  const causes = rootCauses(document, places, sorted.slice(0, errorsMax).flatMap(causesOf))
  const objectDoubt = doubtAbout(cluster, document, kind, request, sending, others)
  const dependsOnCluster = updateOnlyTest(validate(kind, document.value).errors)

  const loss = dataKinds.test(kind.kind) ? ', which can delete its data too' : ''
  const replacement = isEdit ? undefined : `delete the ${plain(kind.kind)} before you apply this manifest${loss}`

  return causes.slice(0, mistakesMax).map((cause): ManifestMistake => {
    const { error, changed, entry, field } = cause
    const doubt = objectDoubt ?? portDoubt(cluster, error, sending, others)
    const { text, typo, isQuoted }: InvalidField =
      old && changed !== undefined && !kind.custom
        ? { field, text: immutableText(cluster, resource, object, old, changed, replacement) }
        : explainError(resource, object, error, field)
    const isState = changed !== undefined || dependsOnCluster(error)
    const rule =
      changed === undefined ? stateRule : prose`${code(entry?.path ?? 'spec')} cannot be changed in this way.`
    const meant = isQuoted ? Number(error.badValue) : entry && textOf(entry) === typo?.[0] ? typo?.[1] : undefined
    return {
      ...rangeAt(document, cause),
      type: changed === undefined ? 'invalid' : 'immutable',
      severity: doubt || uncertain.includes(error) ? 'warning' : 'error',
      topic: isState || doubt ? 'cluster' : 'syntax',
      text: joined([capitalized(text), ...(doubt ? [doubt] : [])].map(withFullStop), ' '),
      ...(isState ? { rule } : doubt ? { rule: withFullStop(capitalized(text)) } : {}),
      fix: entry && meant !== undefined ? scalarFix(document, entry.node, meant) : undefined,
    }
  })
}

export type OnFault = (error: unknown) => void

/** `others` are the objects in front of it in the text, which kubectl applies first. */
export function invalidMistakes(
  cluster: ClusterState,
  document: Document,
  sending: Sending,
  others: readonly Document[],
  onFault?: OnFault,
): ManifestMistake[] {
  try {
    return document.resource ? mistakesIn(cluster, document, document.resource, sending, others) : []
  } catch (error) {
    // A value that does not decode is the schema's mistake.
    if (error instanceof DecodeError) return []
    if (!onFault) throw error
    onFault(error)
    return []
  }
}
