import { FlagError, parseFlags } from '../../../api/machinery/flags/parse.ts'
import { existsIn, type Release } from '../../../api/machinery/releases.ts'
import { parseBool } from '../../../api/machinery/go-strconv.ts'
import { kubeletFlags } from './flag-names.ts'

/** systemd removes these quotes before the kubelet sees them. */
export const unquoted = (word: string): string => word.replace(/^(--[\w-]+=)?(["'])(.*)\2$/, '$1$3')

/** The last value of each flag in the words of the kubelet's unit, or the kubelet's error. */
export function readKubeletFlags(words: readonly string[], release: Release): ReadonlyMap<string, string> | string {
  try {
    const { values, args } = parseFlags(
      [...kubeletFlags.values()].filter((flag) => existsIn(flag, release)),
      words.map(unquoted),
      { underscores: true },
    )
    // `--fail-swap-on false` must not pass as true. Other stray words may be parts of a quoted value.
    const stray = args.find((word) => parseBool(word) !== undefined)
    if (stray !== undefined) return `unknown command ${stray}`
    return new Map(values.typed.map(({ flag, value }) => [flag.name, value]))
  } catch (error) {
    if (!(error instanceof FlagError)) throw error
    return `failed to parse kubelet flag: ${error.message}`
  }
}
