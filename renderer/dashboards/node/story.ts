import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import type { ObjectReference } from '../../../main/explain/objects/object.ts'
import { code, prose, type Prose } from '../../../main/text/marked-text.ts'
import { isSystemPod } from '../../shared/api/system-names.ts'

/** The words for a picture. */
export interface Story {
  readonly mark: HealthMark
  /** The one sentence that says what the picture shows. */
  readonly text: Prose
  /** Why the work failed. It stands in the picture, below the failure. */
  readonly cause?: Prose | undefined
  /** A sentence for each step of the replay. */
  readonly steps: readonly Prose[]
}

export const plainStory = (text: Prose): Story => ({ mark: 'unknown', text, steps: [] })

/** The name in `namespace/name` or `namespace/name:port`. */
export const nameIn = (key: string): string => key.split(/[/:]/)[1] ?? key

/** Names a pod as code after its noun, with its namespace unless that is the default or the system's. */
export function podText(namespace: string, name: string): Prose {
  if (isSystemPod(`${namespace}/${name}`)) return prose`system pod ${code(name)}`
  return prose`pod ${code(namespace === 'default' ? name : `${namespace}/${name}`)}`
}

export function coreReference(kind: string, key: string): ObjectReference {
  return { group: '', kind, namespace: key.split('/')[0]!, name: nameIn(key) }
}

const briefMax = 170

/** Shortens a wrapped Go error to its first and last parts, which say what failed and why. */
export function briefError(message: string): string {
  const socket = /dial unix (\S+): connect/.exec(message)?.[1]
  if (socket && message.includes('connection error')) return `Nothing answers on the socket ${socket}`
  const plain = message
    .trim()
    .replace(/rpc error: code = \w+ desc = /g, '')
    .replace(/\b([0-9a-f]{12})[0-9a-f]{52}\b/g, '$1')
  const parts = plain.split(': ')
  while (parts.length > 2 && parts.join(': ').length > briefMax) parts.splice(1, 1)
  const text = parts.join(': ')
  return text.length > 1.5 * briefMax ? `${text.slice(0, briefMax)}…` : text
}
