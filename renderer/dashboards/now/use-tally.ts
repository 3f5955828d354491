import type { Ref } from 'vue'
import type { TallyKind, TallyView } from '../../../preload/contract/tally.ts'
import { viewedAt } from '../../shared/bridge/past.ts'
import { useLatest } from '../../shared/bridge/stream.ts'

interface Asked<Label extends string> {
  /** Without one, every place counts. */
  readonly place?: string | undefined
  /** The trend counts only work whose labels have one of these values. */
  readonly trendOf?: Partial<Record<Label, readonly string[]>> | undefined
}

/** The minute before the viewed time. Nothing is asked of the lab while `asked` gives undefined. */
export function useTally<Label extends string, Name extends string>(
  kind: TallyKind<Label, Name>,
  asked: () => Asked<NoInfer<Label | Name>> | undefined,
): Readonly<Ref<TallyView<Label | Name> | undefined>> {
  return useLatest('observe.tally', () => {
    const query = asked()
    return query && { ...query, kind: kind.id, at: viewedAt.value }
  }).value
}
