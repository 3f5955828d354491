import { CliError } from '../../common/cli-error.ts'
import type { SessionStreams } from './session.ts'

/** Parses a key sequence such as `ctrl-p,ctrl-q` or `a,ctrl-x` into bytes. */
export function parseDetachKeys(text: string): readonly number[] {
  return text.split(',').map((key) => {
    if (key.length === 1) return key.charCodeAt(0)
    const control = /^ctrl-([a-z@[\\\]^_])$/i.exec(key)?.[1]
    if (!control) throw new CliError(`could not bind detach keys: Unknown character: '${key}'`)
    return control.toUpperCase().charCodeAt(0) & 31
  })
}

/**
 * Wraps session streams so that a key sequence detaches, without closing the container's stdin. Keys of a partial match
 * are forwarded once the match fails.
 */
export function detachable(ends: SessionStreams, keys: readonly number[]): SessionStreams {
  let detach: () => void = () => {}
  const { onInput } = ends
  if (!onInput) return ends
  return {
    ...ends,
    onDetach(handler) {
      detach = handler
    },
    onInput(data, end) {
      let matched = 0
      return onInput((bytes) => {
        const passed: number[] = []
        for (const byte of bytes) {
          if (byte === keys[matched]) {
            if (++matched === keys.length) return detach()
            continue
          }
          passed.push(...keys.slice(0, matched))
          matched = byte === keys[0] ? 1 : 0
          if (matched === 0) passed.push(byte)
        }
        if (passed.length > 0) data(new Uint8Array(passed))
      }, end)
    },
  }
}
