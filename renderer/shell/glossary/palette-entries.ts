import { BookA } from '@lucide/vue'
import { code, joined, prose } from '../../../main/text/marked-text.ts'
import { declaredKinds } from '../../shared/api/kinds.ts'
import type { FoundEntry, PaletteEntry } from '../../shared/design/palette-entry.ts'
import { mentionsIn } from './find-terms.ts'
import { terms, type Term } from './terms.ts'

/** What is left of a question for a meaning, without these, is the term. */
const asking =
  /^(what(['’]?s| is| are| does| do)|how( do| does)?(?=.* works?\b)|why (do (i|we) need|use)|define|explain|meaning of)\b|\b(explained|meaning|definition)$/g
const comparing = /\b(differences? between|vs|versus)\b/
const padding =
  /\b((purpose|point|role|job|use|meaning) of|differences? between|an?|the|(in |on )?(kubernetes|k8s)|to me|exactly|actually|means?|do|used|for|works?)(?![\w-])/g

function termNamed(text: string): Term | undefined {
  const asked = text.replace(padding, '').replace(/\s+/g, ' ').trim()
  const kind = declaredKinds().find(({ shortNames }) => shortNames.some((name) => [name, `${name}s`].includes(asked)))
  const wanted = (kind?.kind.toLowerCase() ?? asked).replace(/[ -]/g, '')
  return terms.find(({ name, forms = [] }) =>
    [name, ...forms].some((form) =>
      ['', 's', 'es'].some((end) => form.toLowerCase().replace(/[ -]/g, '') + end === wanted),
    ),
  )
}

/**
 * The meaning of the term that a query asks about, or of the two that it compares. Choosing it opens the first
 * reading on such a term, or the guide.
 */
export function termEntries(
  query: string,
  findReading: () => readonly PaletteEntry[],
  guide: PaletteEntry | undefined,
): FoundEntry[] {
  const question = query
    .toLowerCase()
    .split(/\?|(?:,| and) (?=how|why|what|when|and)/)[0]!
    .replace(/\.(?= |$)/g, '')
    .trim()
  const subject = question.replace(asking, '')
  if (subject === question && !comparing.test(question)) return []
  const asked = [...new Set(subject.split(/ (?:and|vs|versus) /).map(termNamed))]
  if (asked.length > 2 || !asked.every((term) => term !== undefined)) return []
  const termCount = ({ title }: PaletteEntry): number =>
    asked.filter((term) => mentionsIn(title).some((each) => each.term === term)).length
  const reading = findReading()
  const onAll = reading.find((entry) => termCount(entry) === asked.length)
  const further = onAll ?? reading.find((entry) => termCount(entry) > 0) ?? guide ?? reading[0]
  if (!further) return []
  const title = asked.map(({ name }) => name).join(' and ')
  const isPair = asked.length > 1
  return [
    {
      id: `term ${title}`,
      title,
      hint: `more in “${further.title}”`,
      detail: joined(
        asked.map(({ name, meaning }) => (isPair ? prose`${code(name)} ${meaning}` : meaning)),
        ' ',
      ),
      icon: BookA,
      // A lesson with both terms in its title says more than their meanings.
      match: { tier: isPair && onAll ? 'mostWords' : 'namePrefix', closeness: Infinity },
      warning: further.warning,
      run: further.run,
    },
  ]
}
