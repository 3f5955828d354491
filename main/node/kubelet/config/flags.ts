import { FlagError, parseFlags } from '../../../api/machinery/flags/parse.ts'
import { existsIn, type Release } from '../../../api/machinery/releases.ts'
import type { Setting } from '../../../api/machinery/settings/settings.ts'
import { kubeletFlags } from './flag-names.ts'
import { because } from '../../../kernel/failure-cause.ts'

/** The last value of each flag, or the kubelet's error. */
export function readKubeletFlags(words: readonly string[], release: Release): ReadonlyMap<string, string> | Error {
  try {
    const { values, args } = parseFlags(
      [...kubeletFlags.values()].filter((flag) => existsIn(flag, release)),
      words,
      { underscores: true },
    )
    if (args.length > 0)
      return because(new Error(`unknown command ${args[0]}`), { reason: 'stray-argument', value: args[0]! })
    return new Map(values.typed.map(({ flag, value }) => [flag.name, value]))
  } catch (error) {
    if (!(error instanceof FlagError)) throw error
    return new Error(`failed to parse kubelet flag: ${error.message}`, { cause: error })
  }
}

export function deprecationNotices(given: readonly Setting[]): string[] {
  return given.flatMap(({ name }) => {
    const reason = name.startsWith('--') && kubeletFlags.get(name.slice(2))?.deprecated
    return reason ? `Flag ${name} has been deprecated, ${reason}` : []
  })
}
