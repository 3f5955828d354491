import type { KubeObject } from '../../../api/machinery/object.ts'
import type { CommandContext } from '../command.ts'
import { requestJson } from '../resources/requests.ts'
import type { ApiResource } from '../../common/connection/mapper.ts'
import type { Description } from './description.ts'

/** The context that a describer receives along with the object. */
export interface DescribeContext {
  readonly context: CommandContext
  readonly resource: ApiResource
  /** The value of --show-events. */
  readonly showEvents: boolean
  readonly chunkSize: number
  /** Milliseconds since the epoch. */
  readonly now: number
}

/**
 * Returns the description of one object, ending with a newline. Throws StatusError if a required related object cannot
 * be read.
 */
export type Describer<T extends KubeObject = KubeObject> = (
  object: T,
  describing: DescribeContext,
) => Promise<Description>

/** Lists objects page by page, like client-go's pager. `path` must have no query string. */
export async function readList<T>(
  { context, chunkSize }: DescribeContext,
  path: string,
  selectors: { readonly labelSelector?: string; readonly fieldSelector?: string } = {},
): Promise<T[]> {
  const query = new URLSearchParams()
  if (selectors.labelSelector) query.set('labelSelector', selectors.labelSelector)
  if (selectors.fieldSelector) query.set('fieldSelector', selectors.fieldSelector)
  if (chunkSize > 0) query.set('limit', String(chunkSize))
  const items: T[] = []
  for (;;) {
    const list = await requestJson<{ items?: T[]; metadata?: { continue?: string } }>(
      context,
      'GET',
      query.size > 0 ? `${path}?${query.toString()}` : path,
    )
    items.push(...(list.items ?? []))
    const next = list.metadata?.continue
    if (!next) return items
    query.set('continue', next)
  }
}
