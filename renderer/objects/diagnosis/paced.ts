import { onScopeDispose, ReactiveEffect, shallowRef, type ShallowRef } from 'vue'
import { coalesce } from '../../shared/api/shared.ts'

/** A slow diagnosis runs less often, so that it takes about this share of the window's time. */
const timeShare = 0.1
const pauseMaxMs = 5_000

/** Like `computed`, but it waits at least `pauseMs` between runs, and longer after a slow one. */
export function paced<T>(pauseMs: number, compute: () => T): Readonly<ShallowRef<T>> {
  let tookMs = 0
  const effect = new ReactiveEffect(() => {
    const from = performance.now()
    const value = compute()
    tookMs = performance.now() - from
    return value
  })
  const result = shallowRef(effect.run())
  const update = coalesce(
    () => Math.max(pauseMs, Math.min(tookMs / timeShare, pauseMaxMs)),
    () => effect.dirty && (result.value = effect.run()),
  )
  effect.scheduler = () => update.schedule()
  onScopeDispose(() => update.cancel())
  return result
}
