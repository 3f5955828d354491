import { countText } from '../../../main/text/number.ts'
import { ApiError, readList } from './client.ts'

export interface ListPage {
  readonly metadata?: {
    readonly resourceVersion?: string
    readonly continue?: string
    readonly remainingItemCount?: number
  }
  readonly items?: readonly unknown[]
  readonly rows?: readonly unknown[]
}

const objectsMax = 50_000

/** A proxy's answer must not pass for an empty list. The reflector retries a 502. */
async function readPage<List extends ListPage>(path: string, accept: string | undefined): Promise<List> {
  const page = await readList<List | null>(path, accept)
  const entries = page?.rows === undefined ? page?.items : page.rows
  if (page && (entries === null || Array.isArray(entries))) return page
  throw new ApiError(502, { message: 'The answer is not a Kubernetes list.' })
}

/** Reads all pages of a list or Table. `onMore` runs before each further page, and aborts by returning false. */
export async function readPages<List extends ListPage>(
  path: string,
  query: string,
  accept: string | undefined,
  onMore: (count: number) => boolean,
): Promise<List> {
  const first = await readPage<List>(`${path}${query ? `?${query}` : ''}`, accept)
  const field = 'rows' in first ? 'rows' : 'items'
  let entries = first[field] ?? []
  for (let { metadata } = first; metadata?.continue && onMore(entries.length);) {
    if (entries.length + (metadata.remainingItemCount ?? 1) > objectsMax)
      throw new ApiError(413, {
        message: `The list has more than ${countText(objectsMax)} objects. Enter a namespace in the top bar.`,
      })
    const page = await readPage<List>(
      `${path}?${query && `${query}&`}continue=${encodeURIComponent(metadata.continue)}`,
      accept,
    )
    entries = entries.concat(page[field] ?? [])
    metadata = page.metadata
  }
  return { ...first, [field]: entries }
}
