import type { WatchingClient } from '../../../preload/contract/topics/api-server.ts'
import { counted } from '../../../main/text/number.ts'

const firstNames = ['this window', 'kube-controller-manager', 'kube-scheduler', 'kubelet', 'kube-proxy', 'coredns']
const isKubelet = ({ name }: WatchingClient): boolean => name.startsWith('kubelet ')

function placeOf(client: WatchingClient): number {
  if (client.isUsers) return -1
  const place = firstNames.indexOf(isKubelet(client) ? 'kubelet' : client.name)
  return place < 0 ? firstNames.length : place
}

/** Names the clients, with the user's first and the kubelets as one. */
export function clientLines(clients: readonly WatchingClient[]): string[] {
  const kubelets = `kubelet on ${counted(clients.filter(isKubelet).length, 'node')}`
  const sorted = clients.toSorted((a, b) => placeOf(a) - placeOf(b))
  return [...new Set(sorted.map((client) => (isKubelet(client) ? kubelets : client.name)))]
}
