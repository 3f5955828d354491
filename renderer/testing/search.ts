import { bestFirst, SearchIndex, type Match, type SearchDocument } from '../../main/explain/search/search.ts'
import { parseWish } from '../../main/explain/search/wish.ts'

/** Searches an index that has only these items. */
export function searchOver<T>(
  items: readonly T[],
  documentOf: (item: T) => SearchDocument,
): (query: string) => (Match & { readonly item: T })[] {
  const index = new SearchIndex()
  const documents = items.map(documentOf)
  for (const document of documents) index.add(document)
  return (query) => {
    const { match } = index.search(parseWish(query, index.spelling))
    return items
      .flatMap((item, at) => {
        const found = match(documents[at]!)
        return found ? { ...found, item } : []
      })
      .sort(bestFirst)
  }
}
