/** Linux's limits on the arguments and the environment of execve, with 4 KiB pages and an 8 MiB stack. */
import { encodeBytes } from '../../kernel/byte-text.ts'

/** MAX_ARG_STRLEN: one argument or `NAME=value`, with its final NUL. */
export const execStringBytesMax = 131_072
/** ARG_MAX: all of them, with a pointer to each. */
export const execBytesMax = 2_097_152
export const pointerBytes = 8
/** In UTF-8, for one UTF-16 code unit. */
const characterBytesMax = 3

export const execStringBytes = (text: string): number => encodeBytes(text).length + 1

export function fitsExec(argv: readonly string[], env: ReadonlyMap<string, string>): boolean {
  // Nearly every command is too short to need encoding.
  let bound = 0
  for (const word of argv) bound += word.length * characterBytesMax + 1 + pointerBytes
  for (const [name, value] of env) bound += (name.length + value.length) * characterBytesMax + 2 + pointerBytes
  if (bound <= execStringBytesMax) return true
  const sizes = [...argv, ...[...env].map(([name, value]) => `${name}=${value}`)].map(execStringBytes)
  return (
    sizes.every((bytes) => bytes <= execStringBytesMax) &&
    sizes.reduce((sum, bytes) => sum + bytes + pointerBytes, 0) <= execBytesMax
  )
}
