import type { ImagesState } from '../../preload/contract/images.ts'
import type { Cluster } from '../cluster/cluster.ts'

const pollMs = 500

/** Polls, so that starting a container costs nothing while no window is open. */
export function listenImages(cluster: Cluster, emit: (state: ImagesState) => void): () => void {
  let sent = ''
  const poll = (): void => {
    const state = cluster.images.state()
    const text = JSON.stringify(state)
    if (text !== sent) emit(state)
    sent = text
  }
  poll()
  const timer = setInterval(poll, pollMs).unref()
  return () => clearInterval(timer)
}
