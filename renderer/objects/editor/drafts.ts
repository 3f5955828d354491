import { computed, shallowReactive, type WritableComputedRef } from 'vue'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import {
  draftKey,
  isTooLarge,
  type Draft,
  type DraftEvent,
  type DraftSource,
} from '../../../preload/contract/drafts.ts'
import type { ObjectReference } from '../../../main/explain/objects/object.ts'
import { oldDrafts } from './old-drafts.ts'

export { draftKey, type Draft, type DraftSource }

/** Unsaved edits. Not a store, because a lab switch replaces the stores. */
export const drafts = shallowReactive(new Map<string, Draft>())
/** Why a draft is not on disk, by its key: the lab did not take it, or it may hold a secret of a real cluster. */
export const unstored = shallowReactive(new Map<string, 'failed' | 'secret'>())

/** The drafts whose latest change the lab has not confirmed. */
const unsent = new Map<string, DraftSource>()
const sending = new Set<string>()
/** Sending a large draft at every key would slow typing down, so a rest follows each time. */
const largeDraftLength = 10_000
const restMs = 500
/** Runs once the lab has the draft with that key. */
const afterSending = new Map<string, () => void>()
let lab: Bridge | undefined
let stopListening: (() => void) | undefined

export const shortName = ({ name }: DraftSource): string => name.replace(/^(.{40}).{2,}(.{16})$/u, '$1…$2')

export function objectSource(lab: string, { group, kind, namespace, name }: ObjectReference): DraftSource {
  return { type: 'object', lab, name: `${kind}${group && `.${group}`} ${namespace && `${namespace}/`}${name}` }
}

export function setDraft({ type, lab, name }: DraftSource, edit?: Pick<Draft, 'base' | 'text'>): void {
  const source = { type, lab, name }
  const key = draftKey(source)
  if (edit) drafts.set(key, { ...source, ...edit })
  else drafts.delete(key)
  unsent.set(key, source)
  void send(key)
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

/** Loads the lab's drafts whenever `bridge` connects, follows other windows' changes, and sends this window's. */
export function syncDrafts(bridge: Bridge): void {
  bridge.onState((state) => {
    lab = state === 'open' ? bridge : undefined
    reloadDrafts()
  })
  addEventListener('beforeunload', (event) => {
    // A change that waits for the lab's answer to the last one would end with the page.
    for (const [key, source] of unsent) store(source, drafts.get(key)).catch(() => {})
    // The desktop app's lab outlasts its window, and Electron would cancel the close without asking.
    if (!window.orrery && [...unsent.keys()].some((key) => drafts.has(key))) event.preventDefault()
  })
}

/** Lists the drafts again, since they follow a lab that is renamed, copied or deleted. */
export function reloadDrafts(): void {
  stopListening?.()
  stopListening = lab?.listen('drafts.changes', null, receive)
}

function receive(event: DraftEvent): void {
  const listed = event.type === 'all' ? event.drafts : event.type === 'written' ? [event.draft] : []
  const gone = new Set(event.type === 'all' ? drafts.keys() : event.type === 'removed' ? [draftKey(event.source)] : [])
  for (const { isInMemory, ...draft } of listed) {
    const key = draftKey(draft)
    gone.delete(key)
    if (isInMemory) unstored.set(key, 'secret')
    else unstored.delete(key)
    // What the user has typed since is newer.
    if (!unsent.has(key)) drafts.set(key, draft)
  }
  for (const key of gone) {
    if (!unsent.has(key)) drafts.delete(key)
    if (!drafts.has(key)) unstored.delete(key)
  }
  if (event.type !== 'all') return
  for (const { draft, forget } of oldDrafts(drafts)) {
    afterSending.set(draftKey(draft), forget)
    setDraft(draft, { base: draft.base, text: draft.text })
  }
  for (const key of unsent.keys()) void send(key)
}

/** Sends one change of a draft at a time, so that fast typing in a large draft builds no queue. */
async function send(key: string): Promise<void> {
  if (sending.has(key)) return
  sending.add(key)
  const [source, draft] = [unsent.get(key)!, drafts.get(key)]
  const isStored = await store(source, draft).catch(() => false)
  if (draft && draft.text.length > largeDraftLength) await new Promise((resolve) => setTimeout(resolve, restMs))
  sending.delete(key)
  if (drafts.get(key) !== draft) return send(key)
  if (!isStored) return void (draft && unstored.set(key, 'failed'))
  unsent.delete(key)
  afterSending.get(key)?.()
  afterSending.delete(key)
}

async function store(source: DraftSource, draft: Draft | undefined): Promise<boolean> {
  if (!lab || (draft && isTooLarge(draft))) return false
  await (draft ? lab.call('drafts.write', draft) : lab.call('drafts.remove', source))
  return true
}
