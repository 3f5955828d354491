/** Builds the mask for a cluster's Secrets, and applies it to every string of what a view is about to show. */
import { maskedObject } from '../../../preload/contract/secret-values.ts'
import { decodeBase64Text, isBase64 } from '../../api/machinery/codec/base64.ts'
import { isObject } from '../../api/machinery/json-value.ts'
import { isCredential, looksRandom } from '../../api/machinery/masking/credential-names.ts'
import { credentialsIn, maskCredentials, maskCredentialWords } from '../../api/machinery/masking/credentials.ts'
import { asTextMask, textMask, type TextMask } from '../../api/machinery/masking/text-mask.ts'
import { ValueIndex } from '../../api/machinery/masking/value-index.ts'
import { containersOf } from '../../api/machinery/pod.ts'
import type { Pod, Secret } from '../../api/generated/types.ts'

/** The kinds whose names a value may share, such as a database's user or host. */
export const namingKinds = ['Namespace', 'Node', 'Service', 'Pod', 'ServiceAccount', 'ConfigMap'] as const

/** A file's Secret has not been validated, so nothing about its fields is certain. */
function entriesOf({ type, data, stringData }: Secret): (readonly [key: string, value: string, isEncoded: boolean])[] {
  // A release is compressed, and is masked where it is shown whole.
  if (type === 'helm.sh/release.v1') return []
  const listed = (fields: unknown, isEncoded: boolean): (readonly [string, string, boolean])[] =>
    Object.entries(isObject(fields) ? fields : {}).map(([key, value]) => [
      key,
      typeof value === 'string' ? value : JSON.stringify(value),
      isEncoded,
    ])
  const entries = [...listed(data, true), ...listed(stringData, false)]
  return type === 'bootstrap.kubernetes.io/token' ? entries.filter(([key]) => key === 'token-secret') : entries
}

function valuesOf(secret: Secret): string[] {
  return entriesOf(secret).flatMap(([, value, isEncoded]) => {
    // A real cluster's values are hidden.
    if (!isEncoded || !isBase64(value)) return value === '(hidden)' ? [] : [value]
    const text = decodeBase64Text(value)
    // The index encodes short texts itself.
    return text.includes('\ufffd') ? [text, value] : [text]
  })
}

/** A Secret's name and keys, and the keys in its files. */
function namesIn(secret: Secret): string[] {
  const files = valuesOf(secret).filter((value) => /\n.|^\{/.test(value))
  const settings = files.flatMap(
    (file) => file.match(/(?<=^[ \t-]*|")[A-Za-z_.-]{4,40}(?="?(?::(?!\/)|[ \t]*=[^=\n]))/gm) ?? [],
  )
  return [secret.metadata?.name ?? '', ...entriesOf(secret).map(([key]) => key), ...settings]
}

function namesOf(object: object): string[] {
  const { metadata: { name = '', namespace } = {}, spec } = object as Partial<Pod>
  const containers = Array.isArray(spec?.containers) ? spec.containers : []
  const own = namespace ? `${name}.${namespace}.svc.cluster.local` : name
  const { kind, data } = object as { readonly kind?: string; readonly data?: unknown }
  const keys = kind === 'ConfigMap' && isObject(data) ? Object.keys(data) : []
  return [own, ...keys, ...containers.flatMap((each) => [String(each?.name), String(each?.image)])]
}

/** Every pass over a cluster asks for the same values. */
let last: { readonly stored: readonly string[]; readonly index: ValueIndex } | undefined

function indexOf(secrets: readonly Secret[]): ValueIndex {
  const stored = secrets.flatMap((secret) => entriesOf(secret).map(([, value]) => value))
  if (stored.length !== last?.stored.length || stored.some((value, at) => value !== last!.stored[at]))
    last = { stored, index: new ValueIndex([...new Set(secrets.flatMap(valuesOf))]) }
  return last.index
}

/** Whether a credential can be looked for in all texts. A password such as `correct` also occurs by chance. */
export const isUnmistakable = (value: string): boolean => looksRandom(value) && !/\s/.test(value)

const ofPod = new WeakMap<Pod, readonly string[]>()

/** The credentials that a pod's spec gives its programs in plain text. */
export function credentialsOf(pod: Pod): readonly string[] {
  if (!ofPod.has(pod)) {
    const values = containersOf(pod).flatMap(({ env = [], command = [], args = [] }) => [
      ...env.flatMap(({ name, value = '' }) => (isCredential(name, value) ? value : credentialsIn([value]))),
      ...credentialsIn([...command, ...args]),
    ])
    ofPod.set(pod, values.filter(isUnmistakable))
  }
  return ofPod.get(pod)!
}

/** Masks only known values. `named` are the objects whose names stay readable. `others` are values in no Secret. */
export function valueMask(
  secrets: readonly object[],
  named: () => readonly object[],
  others: readonly ValueIndex[] = [],
): TextMask {
  const all = secrets as readonly Secret[]
  const indexes = [indexOf(all), ...others].filter(({ isEmpty }) => !isEmpty)
  return textMask(indexes, () => [...named().flatMap(namesOf), ...all.flatMap(namesIn)])
}

/** The mask of every view, shared file and answer to an assistant: known values, and what looks like a credential. */
export function secretMask(...known: Parameters<typeof valueMask>): TextMask {
  const masked = valueMask(...known)
  return asTextMask((text) => maskCredentials(masked(text)))
}

/** Code reads these. They hold names and fixed words, except where a text with spaces shares a field's name. */
const identifiers = new Set(
  `apiVersion kind id key about objects object watched lead pods process component components state type origin role verb
  topic machine commandId lineId uid`.split(/\s+/),
)
/** In an API object, the user chooses the other keys. */
const typeFields = new Set(['apiVersion', 'kind'])

/** In a container's command, only the word before a password says that it is one. */
function withMaskedWords(field: string, value: unknown): unknown {
  if (field !== 'command' && field !== 'args') return value
  if (!Array.isArray(value) || !value.every((word) => typeof word === 'string')) return value
  const words = maskCredentialWords(value)
  return words.some((word, index) => word !== value[index]) ? words : value
}

/**
 * Masks every string in plain data, and the values of each Secret in it, so that a new field is masked by default.
 * What does not change keeps its identity. `kept` names further fields to leave alone, at any depth.
 */
export function maskedData<T>(data: T, masked: TextMask, kept: readonly string[] = []): T {
  function visit(value: unknown, isIdentifier: boolean, fixed: ReadonlySet<string>, old?: unknown): unknown {
    if (typeof value === 'string') return isIdentifier && !value.includes(' ') ? value : masked(value)
    if (Array.isArray(value)) {
      const items = value.map((item) => visit(item, isIdentifier, fixed))
      return items.some((item, index) => item !== value[index]) ? items : value
    }
    if (!isObject(value) || ArrayBuffer.isView(value)) return value
    const own = maskedObject<Record<string, unknown>>(value, old as typeof value)
    const inner = 'metadata' in own ? typeFields : fixed
    let result = own
    for (const [name, child] of Object.entries(own)) {
      if (kept.includes(name)) continue
      const shown = visit(
        withMaskedWords(name, child),
        inner.has(name),
        inner,
        name === 'after' ? own['before'] : undefined,
      )
      if (!Object.is(shown, child)) result = { ...result, [name]: shown }
    }
    return result
  }
  return visit(data, false, identifiers) as T
}
