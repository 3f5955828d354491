import type { MessageFlow } from './observe.ts'

/** How long heartbeats and probes are still shown after an eventful message. */
export const liveMs = 4_000

/** A review of a token or of access stores nothing, and a response follows its request. */
const storesNothing = /reviews$|^\d{3}$/

/** Whether a message shows real activity, unlike heartbeats, probes and their responses. */
export function isEventful({ user, kind, label }: MessageFlow): boolean {
  if (user || kind === 'event') return true
  return kind === 'write' ? !storesNothing.test(label) : kind === 'traffic' && !label.startsWith('TLS')
}
