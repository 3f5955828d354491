import { computed, onScopeDispose, shallowRef, watch, type ComputedRef } from 'vue'
import { groupBy } from '../../../main/explain/objects/group-by.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import type { Prose } from '../../../main/text/marked-text.ts'
import { usePaths } from '../../shared/api/collection.ts'
import { withFieldSelector } from '../../shared/api/field-selector.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import { useLabSignal } from '../../shared/stores/lab-signal.ts'
import { ApplyError, applyChanges, assertAsReviewed } from './apply.ts'
import { dryRun, type Change, type Submission } from './dry-run.ts'
import type { Manifest } from './manifest.ts'
import { describeOutsideChanges, isAsReviewed } from './outside-changes.ts'

export interface ReviewedChange extends Change {
  /** The live object when the review or the edit began. */
  readonly seen: Manifest | undefined
  /** What other clients have done since, as sentences with marked names. */
  readonly news: readonly Prose[]
}

interface Shown {
  readonly submission: Submission
  readonly changes: readonly ReviewedChange[]
}

export interface Review {
  /** One for each object. Undefined while no review is open. */
  readonly changes: ComputedRef<readonly ReviewedChange[] | undefined>
  /** Where the objects that name no namespace go. Undefined if there are none. */
  readonly usedNamespace: ComputedRef<string | undefined>
  /** Runs the dry runs, and then follows the live objects. */
  readonly open: (objects: readonly Manifest[], original?: Manifest) => Promise<void>
  readonly close: () => void
  /** Stores the shown changes that are not rejected. Throws ApplyError, once the review is up to date again. */
  readonly apply: () => Promise<Manifest[]>
  /** Like `apply`, for changes that `write` stores in its own way. */
  readonly applyWith: (write: () => Promise<unknown>) => Promise<void>
}

/** Gives the changes of one collection one watch, so that a long manifest needs few. */
function byWatchPath(changes: readonly Change[]): Map<string, readonly Change[]> {
  const groups = groupBy(changes, ({ object, target }) => (target && object.metadata.name ? [target.collection] : []))
  return new Map(
    [...groups].map(([path, [first, ...others]]) => [
      others.length > 0 ? path : withFieldSelector(path, { 'metadata.name': first!.object.metadata.name }),
      [first!, ...others],
    ]),
  )
}

function withNews(change: Change, { original }: Submission, previous: ReviewedChange | undefined): ReviewedChange {
  const { target, result } = change
  const isFollowed = previous?.target && previous.target.collection === target?.collection
  const seen = original ?? (isFollowed ? previous.seen : target?.live)
  const news = target ? describeOutsideChanges(seen, target.live, result, original !== undefined) : []
  return { ...change, seen, news }
}

/** Keeps the dry runs of some objects in step with the live objects. `namespace` is for objects that name none. */
export function useReview(namespace: () => string): Review {
  const labSignal = useLabSignal()
  const shown = shallowRef<Shown>()
  /** The dry runs or writes in progress. Only the newest may change what is shown. */
  const running = shallowRef<object>()
  const watched = computed(() => byWatchPath(shown.value?.changes ?? []))
  const collections = usePaths(() => [...watched.value.keys()])
  /** A watch may lag behind a read, so each of its lists causes one dry run at most. */
  let compared = new WeakSet<readonly ApiObject[]>()

  /** Keeps the `previous` changes that are not `outdated`. */
  async function check(
    submission: Submission,
    previous: readonly (ReviewedChange | undefined)[],
    isOutdated: (change: Change) => boolean = () => true,
  ): Promise<void> {
    const run = (running.value = {})
    const changes: ReviewedChange[] = []
    try {
      for (const [index, object] of submission.objects.entries()) {
        const before = previous[index]
        // An object without a dry run may have waited for one of the others.
        if (before?.result && !isOutdated(before)) changes.push(before)
        else changes.push(withNews(await dryRun(object, submission, changes), submission, before))
        if (running.value !== run || labSignal.aborted) return
      }
      shown.value = { submission, changes }
    } finally {
      if (running.value === run) running.value = undefined
    }
  }

  function follow(): void {
    if (!shown.value || running.value || !isAvailable('api.request')) return
    const { submission, changes } = shown.value
    if (submission.namespace !== namespace()) return void check({ ...submission, namespace: namespace() }, changes)
    const outdated = new Set<Change>()
    for (const [path, group] of watched.value) {
      const { items, state } = collections.value.get(path)!
      if (state.value !== 'live' || compared.has(items.value)) continue
      compared.add(items.value)
      const byName = new Map(items.value.map((item) => [item.metadata.name, item as Manifest]))
      for (const change of group)
        if (!isAsReviewed(byName.get(change.object.metadata.name), change.target!.live)) outdated.add(change)
    }
    if (outdated.size > 0) void check(submission, changes, (change) => outdated.has(change))
  }
  const lists = (): unknown => [...collections.value.values()].map(({ items, state }) => [items.value, state.value])
  watch([lists, running, namespace, () => isAvailable('api.request')], follow)

  async function store<T>(write: (changes: readonly Change[], submission: Submission) => Promise<T>): Promise<T> {
    const { submission, changes } = shown.value!
    const run = (running.value = {})
    const accepted = changes.filter(({ outcome }) => outcome !== 'Rejected')
    try {
      // `running` stays set, so that the review does not report these writes as another client's.
      return await write(accepted, submission)
    } catch (error) {
      const applied = error instanceof ApplyError ? error.applied : changes
      const previous = changes.map((change) => (applied.includes(change) ? undefined : change))
      if (running.value === run) await check(submission, previous)
      throw error
    }
  }

  function close(): void {
    shown.value = undefined
    running.value = undefined
    compared = new WeakSet()
  }
  onScopeDispose(close)

  return {
    changes: computed(() => shown.value?.changes),
    usedNamespace: computed(() => {
      // A kind that is not served yet may have namespaces.
      const usesIt = ({ object, target }: Change): boolean =>
        !object.metadata.namespace && (!target || Boolean(target.object.metadata.namespace))
      return shown.value?.changes.some(usesIt) ? shown.value.submission.namespace : undefined
    }),
    open: (objects, original) => {
      close()
      return check({ objects, original, namespace: namespace() }, [])
    },
    close,
    apply: () => store((changes, submission) => applyChanges(changes, submission, labSignal)),
    applyWith: (write) =>
      store(async (changes, submission) => {
        await assertAsReviewed(changes, submission)
        await write()
      }),
  }
}
