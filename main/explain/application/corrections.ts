/** Applies the user's corrections. One whose cards have gone does nothing until they return. */
import type { Correction } from '../../../preload/contract/picture.ts'
import type { Snapshot } from '../diagnosis/snapshot.ts'
import { callId, externalPrefix, nameIn, outsideId } from './application.ts'
import type { Application, Call, CallPort, Card } from './application.ts'
import { externalCard, outsideCard } from './cards.ts'
import { CallJudge } from './judge.ts'
import { byId, liveTrafficRoute } from './seen.ts'

export function withCorrections(application: Application, snapshot: Snapshot): Application {
  const corrections = snapshot.sources.corrections()
  if (corrections.length === 0) return application
  const cards = new Map(application.cards.map((card) => [card.id, card]))
  const calls = new Map(application.calls.map((call) => [call.id, call]))
  const judge = snapshot.sources.hidesDiagnoses() ? undefined : new CallJudge(snapshot)
  const hidden: Call[] = []

  function add(correction: Correction, known: Call | undefined): void {
    const { from, to } = correction
    const caller = from === outsideId ? outsideCard : cards.get(from)
    const server = cards.get(to) ?? (to.startsWith(externalPrefix) ? externalCard(nameIn(to)) : undefined)
    if (!caller || server?.id !== to || to === outsideId) return
    cards.set(from, caller).set(to, server)
    const id = callId(from, to)
    const ports = portsOf(correction, server, known?.ports ?? [])
    calls.set(id, {
      id,
      from,
      to,
      ports,
      routes: known?.routes.filter((route) => route !== liveTrafficRoute) ?? [],
      settings: known?.settings ?? [],
      seen: known?.seen,
      stop: known?.seen ? known.stop : (known?.stop ?? judge?.stopOf({ from, to, ports })),
      correction: 'added',
    })
  }

  for (const correction of corrections) {
    const known = calls.get(callId(correction.from, correction.to))
    if (correction.type === 'added') add(correction, known)
    else if (known && correction.type === 'left-out') calls.set(known.id, { ...known, correction: 'left-out' })
    else if (known) {
      calls.delete(known.id)
      hidden.push(known)
    }
  }
  // A host or a missing Service has a card only for the sake of its calls.
  const linked = new Set([...calls.values()].flatMap(({ from, to }) => [from, to]))
  const isObject = ({ type, name, namespace, reference }: Card): boolean =>
    type === 'service' ? !snapshot.lacks('Service', name, namespace) : reference !== undefined
  return {
    ...application,
    cards: [...cards.values()].filter((card) => linked.has(card.id) || isObject(card)).sort(byId),
    calls: [...calls.values()].sort(byId),
    hidden,
  }
}

function portsOf({ port, protocol = 'TCP' }: Correction, { services }: Card, known: readonly CallPort[]): CallPort[] {
  if (port !== undefined) {
    const service = services.find(({ ports }) => ports.includes(port))?.reference
    return [...known.filter((each) => each.port !== port || each.protocol !== protocol), { service, port, protocol }]
  }
  if (known.length > 0) return known.map((each) => ({ ...each, isDenied: false }))
  if (services.length === 0) return [{ service: undefined, port, protocol }]
  return services.map(({ reference }) => ({ service: reference, port, protocol }))
}
