import type { MessageFlow } from './observe.ts'

/** How long heartbeats and probes are still shown after a user's message. */
export const liveMs = 4_000
/** Enough for a write's way to etcd and its watchers. A resting cluster writes too, as when a node reports its status. */
const afterOwnWorkMs = 300

/** A review of a token or of access stores nothing, and a response follows its request. */
const storesNothing = /reviews$|^\d{3}$/

/** Whether a message shows real activity, unlike heartbeats, probes and their responses. */
export function isEventful({ user, kind, label, isHandshake }: MessageFlow): boolean {
  if (user || kind === 'event') return true
  return kind === 'write' ? !storesNothing.test(label) : kind === 'traffic' && !isHandshake
}

/** How long every message is shown after an eventful one. */
export const liveMsAfter = ({ user }: MessageFlow): number => (user ? liveMs : afterOwnWorkMs)
