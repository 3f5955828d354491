import { computed, reactive, shallowRef, watch } from 'vue'
import type { ChangedKey, HistoryRecord, KeyList, KeyQuery } from '../../../preload/contract/history.ts'
import { viewedAt } from '../../shared/bridge/past.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import { useRecords, type Part } from '../../shared/stores/part.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useWork } from '../../shared/stores/work.ts'
import { useAskedRecord } from '../picture/use-asked-record.ts'
import { mainWrite, type WriteRecord } from './log-entries.ts'

/** What etcd's picture is about: the subject's work, or else the keys as they stand. Reactive, so do not destructure it. */
export interface ShownKeys {
  readonly part: Part<'etcd-write'>
  readonly list: KeyList
  /** The opened key, while it is shown with all that the subject did to it. */
  readonly changed: ChangedKey | undefined
  /** The write that is told. For a changed key, it is the one that stands for all its writes. */
  readonly write: WriteRecord | undefined
  /** The members' decision that was picked or that a story's step tells, or else the subject's last election. */
  readonly decision: HistoryRecord<'component-decision'> | undefined
  /** The user or a story's step has asked for this write or decision. */
  readonly isAsked: boolean
  /** The keys are shown as they stand, and not as work. */
  readonly isStanding: boolean
  /** No key is listed, which leaves the picture to the last minute's counts. */
  readonly isClosed: boolean
  readonly isLoading: boolean
  /** Opens a key, by default in its last version. `write` is the record of that version. */
  open(key: string, revision?: number, write?: WriteRecord): void
  /** Closes a key that the user opened. */
  close(): void
}

/** `wantsHeld` says whether the keys are listed while there is no work, and no key was opened. */
export function useShownKeys(wantsHeld: () => boolean): ShownKeys {
  const subject = useSubject()
  const player = usePlayer()
  const work = useWork()
  const asked = useAskedRecord('etcd', 'etcd-write')
  const { part } = asked
  /** A key or version that the user opened, and that is not the subject's work. */
  const browsed = shallowRef<KeyQuery['opened']>()
  watch([() => part.position, () => work.picked], () => (browsed.value = undefined))
  const isStanding = computed(() => !part.hasSubject || browsed.value !== undefined)
  const isClosed = computed(() => !part.hasSubject && !browsed.value && !wantsHeld())
  const askedWrite = computed(() => (isStanding.value ? undefined : asked.record))
  const isStep = (record: WriteRecord): boolean => work.steps.some(({ pick }) => pick.key === record.key)
  /** The arrows step through each key's last write, which stands for all writes to that key. */
  const isWhole = computed(() => !askedWrite.value || (!subject.isOpen && isStep(askedWrite.value)))

  const listed = computed(() => (isStanding.value ? undefined : subject.current))
  const { value: latest, ended } = useLatest('observe.keys', () => {
    if (isClosed.value) return undefined
    const { key, revision } = askedWrite.value?.facts ?? {}
    const opened = key ? { key, revision: isWhole.value ? undefined : revision } : browsed.value
    return { subject: listed.value, at: viewedAt.value, opened }
  })
  // A subject's list stays while another of its keys loads.
  const held = computed<{ of: string; list: KeyList | undefined }>((before) => {
    const of = JSON.stringify(listed.value ?? null)
    return { of, list: latest.value ?? (before?.of === of ? before.list : undefined) }
  })
  const list = computed(() => held.value.list ?? { changed: [], changedCount: 0 })
  const isLoading = computed(() => part.isLoading || (!isClosed.value && !held.value.list && !ended.value))
  const changed = computed(() => {
    if (isStanding.value || !isWhole.value || askedWrite.value?.facts.changedKeys === 0) return undefined
    const key = askedWrite.value?.facts.key ?? list.value.opened?.key
    return list.value.changed.find(({ last }) => last.facts.key === key)
  })
  const write = computed(() => {
    if (isStanding.value) return undefined
    return changed.value?.record ?? askedWrite.value ?? (isLoading.value ? undefined : mainWrite(part.records))
  })

  const electionItem = computed(() =>
    work.picked?.pick.kind === 'component-decision'
      ? work.picked
      : work.steps.findLast(({ pick }) => pick.kind === 'component-decision'),
  )
  const decidedStep = computed(() =>
    player.step?.component === 'etcd' && player.step.type === 'decided' && !work.picked ? player.step : undefined,
  )
  const decisions = useRecords(() => {
    const step = decidedStep.value?.focus
    const pick = step ? undefined : electionItem.value?.pick
    if (isStanding.value || !(step ?? pick)) return undefined
    return { kinds: ['component-decision'], subject: subject.current, step, pick, limit: 10 }
  })
  const decision = computed(() => {
    const isWanted = work.picked ? work.picked === electionItem.value : decidedStep.value || !askedWrite.value
    return isWanted ? decisions.focus.findLast(({ facts }) => facts.actor === 'etcd') : undefined
  })

  function open(key: string, revision?: number, record?: WriteRecord): void {
    const isOfSubject =
      subject.object !== undefined || subject.line.some(({ id }) => id === record?.commandId) || subject.isOpen
    if (!record || !part.hasSubject || !isOfSubject) return void (browsed.value = { key, revision })
    browsed.value = undefined
    asked.pick(record, revision !== undefined && !isStep(record))
  }

  return reactive({
    part,
    list,
    changed,
    write,
    decision,
    isAsked: computed(() => !isStanding.value && Boolean(askedWrite.value ?? work.picked ?? decidedStep.value)),
    isStanding,
    isClosed,
    isLoading,
    open,
    close: () => void (browsed.value = undefined),
  })
}
