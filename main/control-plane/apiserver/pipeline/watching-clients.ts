import type { LoggedRequest, WatchingClient } from '../../../../preload/contract/topics/api-server.ts'
import { clientName } from '../../../api/machinery/client-name.ts'

const clientsMax = 2_000

/** Lists the clients of these open watches by name, without the API server's own informers. */
export function watchingClients(watches: Iterable<LoggedRequest>): WatchingClient[] {
  const clients = new Map<string, WatchingClient>()
  for (const { user, agent, byUser, group, resource } of watches) {
    if (user === 'system:apiserver') continue
    const name = clientName(user, agent)
    const { isUsers = false, watchesPods = false } = clients.get(name) ?? {}
    const isOfPods = group === '' && resource === 'pods'
    clients.set(name, { name, isUsers: isUsers || byUser, watchesPods: watchesPods || isOfPods })
  }
  return [...clients.keys()]
    .sort()
    .slice(0, clientsMax)
    .map((name) => clients.get(name)!)
}
