import type { SpanMeaning, Tone } from '../../../preload/contract/terminal-marks.ts'

/** Each tone's CSS colour. The reader of a whole output uses these too. */
export const toneColours: Readonly<Record<Exclude<Tone, 'strong'>, string>> = {
  running: '--state-running',
  pending: '--state-pending',
  failed: '--state-failed',
  terminating: '--state-terminating',
  unknown: '--state-unknown',
  completed: '--state-completed',
  warning: '--warning',
  muted: '--text-second',
  key: '--syntax-key',
  string: '--text',
  literal: '--syntax-number',
  added: '--state-running',
  removed: '--state-failed',
}

/** The tones take the last entries of the 256 colours, so that a change of theme recolours the scrollback. */
export const firstToneColour = 256 - Object.keys(toneColours).length

const escapes = new Map<Tone, readonly [string, string]>([
  ['strong', ['\x1b[1m', '\x1b[22m']],
  ...Object.keys(toneColours).map(
    (tone, index) => [tone as Tone, [`\x1b[38;5;${firstToneColour + index}m`, '\x1b[39m']] as const,
  ),
])

export const toneOf = (meaning: SpanMeaning): Tone | undefined =>
  meaning.type === 'column' ? 'muted' : meaning.type === 'object' ? undefined : meaning.tone

/** `text` between the escapes that draw it in its tone. */
export function inTone(text: string, meaning: SpanMeaning): string {
  const tone = toneOf(meaning)
  const around = tone && escapes.get(tone)
  return around ? around[0] + text + around[1] : text
}
