import { computed, onScopeDispose, ReactiveEffect, shallowRef, type ComputedRef, type ShallowRef } from 'vue'
import type { Snapshot } from '../../../main/explain/diagnosis/snapshot.ts'
import type { Feed } from '../../../main/explain/problems/worker/feed.ts'
import type { Answer, Update, Values } from '../../../main/explain/problems/worker/messages.ts'
import { coalesce } from '../../shared/api/shared.ts'
import { chapterAt } from '../../shared/bridge/past.ts'
import { isCatchingUp } from '../../shared/bridge/read-past.ts'

/** A slow pass runs less often, so that it takes about this share of a core from the simulation. */
const timeShare = 0.1
const pauseMaxMs = 5_000

export interface CheckerOptions<T> {
  /** Runs a `Checker`. */
  readonly worker: Worker
  readonly feed: Feed<T>
  readonly snapshot: Snapshot
  readonly values: Values
  /** Nothing is checked while the lists load. */
  readonly isLoading: () => boolean
  /** The shortest time between two passes. */
  readonly pauseMs: () => number
}

export interface Checked<T> {
  /** Undefined before the first pass, and after one that failed. */
  readonly result: Readonly<ShallowRef<T | undefined>>
  readonly error: Readonly<ShallowRef<Error | undefined>>
  /** True while a story's chapter is shown, and afterwards for as long as the result is that chapter's. */
  readonly isOfChapter: ComputedRef<boolean>
}

/** Keeps a worker checking a reactive snapshot, until the calling scope is disposed. One update is under way at a time. */
export function useChecker<T>({ worker, feed, snapshot, values, isLoading, pauseMs }: CheckerOptions<T>): Checked<T> {
  const result = shallowRef<T>()
  const error = shallowRef<Error>()
  let unanswered: Update[] = []
  let tookMs = 0
  let sentChapter = false
  const checkedChapter = shallowRef(false)

  const changes = new ReactiveEffect(() => {
    // Lists of different instants would show faults that the cluster never had.
    if (isLoading() || isCatchingUp.value) return []
    sentChapter = chapterAt.value !== undefined
    return feed.updates(snapshot, values)
  })
  const send = (updates: Update[]): void => {
    unanswered = updates
    if (updates[0]) worker.postMessage(updates[0])
  }
  const next = coalesce(
    () => (result.value || error.value ? Math.max(pauseMs(), Math.min(tookMs / timeShare, pauseMaxMs)) : 0),
    () => unanswered.length === 0 && changes.dirty && send(changes.run()),
  )
  const fail = (cause: Error): void => {
    reportError(cause)
    result.value = undefined
    error.value = cause
  }

  worker.onmessage = ({ data: answer }: MessageEvent<Answer>): void => {
    send(unanswered.slice(1))
    if (answer.type === 'received') return
    if (answer.type === 'lacks') {
      for (const input of answer.inputs) feed.inputs.add(input)
      return send(changes.run())
    }
    if (answer.type === 'failed') fail(answer.error)
    else {
      tookMs = answer.tookMs
      error.value = undefined
      if (answer.result) result.value = feed.resultOf(answer.result)
      checkedChapter.value = sentChapter
    }
    if (changes.dirty) next.schedule()
  }
  worker.onerror = ({ message }): void => fail(new Error(message || 'the worker did not load'))
  changes.scheduler = () => next.schedule()
  send(changes.run())
  onScopeDispose(() => {
    next.cancel()
    worker.terminate()
  })
  return { result, error, isOfChapter: computed(() => checkedChapter.value || chapterAt.value !== undefined) }
}
