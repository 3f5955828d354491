import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { scanArguments, type ScanSettings } from './option-scan.ts'
import type { OptionTable } from './option-table.ts'

export interface ParsedOptions {
  readonly flags: ReadonlySet<string>
  readonly values: ReadonlyMap<string, string>
  /** Every value of options that may come more than once, in order. */
  readonly all: ReadonlyMap<string, readonly string[]>
  /** Option letters and their values, in command-line order. */
  readonly given: readonly (readonly [string, string])[]
  readonly operands: readonly string[]
}

/**
 * Parses the arguments by a table of the real tool's options. Each option is stored under its first name, without
 * dashes. Exits the program on a usage error, and for an option that is not simulated.
 */
export async function readOptions(
  context: ProcessContext,
  table: OptionTable,
  settings: ScanSettings = {},
): Promise<ParsedOptions> {
  const flags = new Set<string>()
  const values = new Map<string, string>()
  const all = new Map<string, string[]>()
  const given: [string, string][] = []
  const operands: string[] = []
  for (const argument of await scanArguments(context, table, settings)) {
    if (typeof argument === 'string') {
      operands.push(argument)
      continue
    }
    const { key } = argument.option
    // Keeps the flags in the order of their last use, for options that override each other.
    flags.delete(key)
    flags.add(key)
    for (const value of argument.values) {
      values.set(key, value)
      given.push([key, value])
      if (!all.get(key)?.push(value)) all.set(key, [value])
    }
  }
  return { flags, values, all, given, operands }
}

/** Parses a size with an optional binary suffix, such as `10`, `4K` or `1M`. Returns NaN if it is invalid. */
export function sizeOf(text: string): number {
  const match = /^(\d+(?:\.\d+)?)([bcwkKmMgGtT]?)(?:i?[bB])?$/.exec(text)
  if (!match) return NaN
  const factor =
    { '': 1, b: 512, c: 1, w: 2, k: 1024, m: 1024 ** 2, g: 1024 ** 3, t: 1024 ** 4 }[match[2]!.toLowerCase()] ?? 1
  return Math.round(Number(match[1]) * factor)
}

/** Formats a size as `ls -h` and `df -h` do: `1.5K`, `23M`. */
export function humanSize(bytes: number, base = 1024): string {
  const units = ['', 'K', 'M', 'G', 'T']
  let value = bytes
  let unit = 0
  while (value >= base && unit < units.length - 1) {
    value /= base
    unit++
  }
  return unit === 0 ? String(Math.round(value)) : `${value < 10 ? value.toFixed(1) : Math.round(value)}${units[unit]}`
}
