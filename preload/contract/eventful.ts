import type { MessageFlow } from './observe.ts'

/** Whether a message shows that something happens, unlike heartbeats, probes and their echoes. */
export function isEventful({ user, kind, label }: MessageFlow): boolean {
  return user || kind === 'write' || kind === 'event' || (kind === 'traffic' && !label.startsWith('TLS'))
}
