/** Which calls a draft allows. */
import { joined, prose, type Prose } from '../../text/marked-text.ts'
import { code } from '../diagnosis/diagnosis.ts'
import { nameIn, type Application, type Call } from './application.ts'
import { liveTrafficRoute } from './seen.ts'

export const hasDeniedPort = ({ ports }: Call): boolean => ports.some(({ isDenied }) => isDenied)

/** The notes name the calls that the user decided on, and those that stay denied. */
export function callsToAllow(
  { calls: all, hidden = [] }: Application,
  namespaces: readonly string[],
): { readonly calls: readonly Call[]; readonly notes: readonly Prose[] } {
  // Live traffic's clients have no label to select, and are no reason to let the outside in.
  const drawn = all.filter(({ routes }) => routes.length !== 1 || routes[0] !== liveTrafficRoute)
  const wanted = drawn.filter(({ correction }) => correction !== 'left-out')
  const note = (start: string, calls: readonly Call[], suffix = (_: Call): string => ''): Prose[] => {
    const names = calls
      .filter(({ from, to }) => namespaces.some((name) => from.startsWith(`${name}/`) || to.startsWith(`${name}/`)))
      .map((call) => prose`${code(nameIn(call.from))} to ${code(nameIn(call.to))}${suffix(call)}`)
    return names.length > 0 ? [prose`${start}: ${joined(names, ', ')}.`] : []
  }
  const deniedPorts = ({ ports }: Call): string => {
    const numbers = ports.flatMap(({ port, isDenied }) => (isDenied && port) || [])
    return numbers.length > 0 ? ` on port ${numbers.join(' and ')}` : ''
  }
  return {
    calls: wanted.flatMap((call) => {
      const ports = call.ports.filter(({ isDenied }) => !isDenied)
      return ports.length === 0 && call.ports.length > 0 ? [] : { ...call, ports }
    }),
    notes: [
      ...note(
        'Added by you',
        wanted.filter(({ correction }) => correction === 'added'),
      ),
      ...note('Left out or hidden by you', [...drawn.filter(({ correction }) => correction === 'left-out'), ...hidden]),
      ...note(
        'Left out, because a policy drops them now and no setting names them',
        wanted.filter(hasDeniedPort),
        deniedPorts,
      ),
    ],
  }
}
