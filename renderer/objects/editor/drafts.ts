import { computed, ref, shallowReactive, type WritableComputedRef } from 'vue'
import type { NodeFile } from '../../../preload/contract/finding.ts'
import type { ObjectReference } from '../../../main/explain/objects/object.ts'

/** The object, file or new manifest that a draft edits. */
export interface DraftSource {
  /** A `file` is in the workspace, and a `node-file` on a lesson's first node, or named `machine:path`. */
  readonly type: 'object' | 'file' | 'node-file' | 'new'
  /** '' for a new manifest, which belongs to no lab. */
  readonly lab: string
  readonly name: string
}

export interface Draft extends DraftSource {
  /** The text that the edit started from. */
  readonly base: string
  readonly text: string
}

const prefix = 'orrery.draft.'

/** Unsaved edits. Not a store, because a lab switch replaces the stores. */
export const drafts = shallowReactive(new Map<string, Draft>())
/** Keys of drafts that could not be written to localStorage. */
export const memoryOnly = ref(new Set<string>())

export const draftKey = ({ type, lab, name }: DraftSource): string => `${type}:${lab}:${name}`

export const shortName = ({ name }: DraftSource): string => name.replace(/^(.{40}).{2,}(.{16})$/u, '$1…$2')

export function objectSource(lab: string, { group, kind, namespace, name }: ObjectReference): DraftSource {
  return { type: 'object', lab, name: `${kind}${group && `.${group}`} ${namespace && `${namespace}/`}${name}` }
}

export function nodeFileSource(lab: string, { machine, path }: NodeFile): DraftSource {
  return { type: 'node-file', lab, name: `${machine}:${path}` }
}

/** The reverse of `nodeFileSource`. */
export function nodeFileOf({ type, name }: DraftSource): NodeFile | undefined {
  const [, machine, path = ''] = /^([^/:]+):(\/.*)$/s.exec(name) ?? []
  return type === 'node-file' && machine ? { machine, path } : undefined
}

export function setDraft(source: DraftSource, edit?: Pick<Draft, 'base' | 'text'>): void {
  const key = draftKey(source)
  if (edit) drafts.set(key, { ...source, ...edit })
  else drafts.delete(key)
  try {
    if (edit) localStorage.setItem(prefix + key, JSON.stringify(drafts.get(key)))
    else localStorage.removeItem(prefix + key)
    memoryOnly.value.delete(key)
  } catch {
    memoryOnly.value.add(key)
  }
}

/** The draft's text, or `saved` until the first edit. */
export function useDraftText(source: DraftSource, saved: () => string): WritableComputedRef<string> {
  return computed({
    get: () => drafts.get(draftKey(source))?.text ?? saved(),
    set: (text) => {
      const base = drafts.get(draftKey(source))?.base ?? saved()
      setDraft(source, text === base && source.type !== 'new' ? undefined : { base, text })
    },
  })
}

function load(key: string | null): void {
  if (!key?.startsWith(prefix)) return
  try {
    const draft = JSON.parse(localStorage.getItem(key) ?? 'null') as Draft | null
    if (typeof draft?.text === 'string') drafts.set(draftKey(draft), draft)
    else drafts.delete(key.slice(prefix.length))
  } catch {
    // A damaged entry must not hide the other drafts.
  }
}

try {
  Object.keys(localStorage).forEach(load)
  window.addEventListener('storage', ({ key }) => load(key))
} catch {
  // localStorage is blocked. The editor reports that at the first edit.
}
