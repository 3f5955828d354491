import type { CardSummary } from '../../../preload/contract/cards.ts'
import { phrasings } from '../../shared/search/phrasings.ts'
import type { SearchDocument } from '../../../main/explain/search/search.ts'
import { joined, markedParts, unmarked, type Prose } from '../../../main/text/marked-text.ts'

const withoutPlaceholders = (text: string): string => text.replace(/<\w+>/g, ' ')
const wordsBesideCode = (goal: Prose): string =>
  markedParts(goal)
    .flatMap(({ text, isCode }) => (isCode ? [] : text))
    .join('')

/** A card's file name says its subject in a word or two, as in `containers/copy-from-pod`. */
export const cardDocument = ({ id, goal, command, keywords, answer = '', note }: CardSummary): SearchDocument => ({
  id: `card ${id}`,
  name: id.split('/')[1]!,
  phrasings: [
    command,
    ...keywords.split(','),
    withoutPlaceholders(wordsBesideCode(goal)),
    ...(phrasings.get(`card/${id}`) ?? []),
  ],
  around: /^(creating|manifests)\//.test(id) ? 'how to create, make, add, write or set up a new one' : 'how',
  text: withoutPlaceholders(unmarked(joined([goal, answer, note], '\n'))),
})
