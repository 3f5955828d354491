/** Offers the keys of a chart's values for `--set`. */
import type { Choices } from '../../api/machinery/flags/candidate.ts'
import { isMap } from '../../api/machinery/go-template/values.ts'
import { after, maskedValue, noChoices, opening, splitAfter } from '../common/completion/choices.ts'
import type { Helm } from './helm.ts'
import { builtInUrl } from './repository/built-in.ts'
import { locateChart } from './repository/locate.ts'
import { repositories } from './repository/repositories.ts'
import { valueAt } from './values.ts'

/** A Tab must not download anything, so it reads only local charts and Orrery's own. */
function isAtHand(helm: Helm, reference: string): boolean {
  if (helm.flags.has('repo') && helm.flags.changed('repo')) return false
  if (helm.connector.kindOfPath(reference)) return true
  return repositories(helm).some(({ name, url }) => url === builtInUrl && reference.startsWith(`${name}/`))
}

/** Completes the last key of `key=value,key=value`, with the values of the chart that the last argument names. */
export async function valueKeyChoices(helm: Helm, word: string): Promise<Choices> {
  const reference = helm.args.at(-1)
  const [earlier, key] = splitAfter(word, ',')
  if (reference === undefined || key.includes('=') || !isAtHand(helm, reference)) return noChoices
  const [parents] = splitAfter(key, '.')
  const { values } = await locateChart(helm, reference)
  const parent = parents === '' ? values : valueAt(values, parents.slice(0, -1))
  const candidates = Object.entries(isMap(parent) ? parent : {}).map(([name, value]) =>
    isMap(value)
      ? opening(`${name}.`, Object.keys(value).join(', '))
      : opening(
          `${name}=`,
          `The default is ${JSON.stringify(typeof value === 'string' ? maskedValue(name, value) : value)}`,
        ),
  )
  return after(earlier + parents, { candidates })
}
