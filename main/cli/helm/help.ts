import type { Flag } from '../../api/machinery/flags/flag.ts'
import { nameOf, type FoundCommand } from './command-tree.ts'
import { globalFlags } from './global-flags.ts'

export const usageOf = ({ command, path }: FoundCommand): string =>
  command.subcommands ? `${path} [command]` : `${path}${command.use.slice(nameOf(command).length)} [flags]`

function section(title: string, rows: readonly (readonly [string, string])[]): string {
  const width = Math.max(0, ...rows.map(([name]) => name.length))
  return rows.length === 0
    ? ''
    : `\n${title}:\n${rows.map(([name, help]) => `  ${name.padEnd(width)}   ${help}\n`).join('')}`
}

const flagRows = (flags: readonly Flag[]): [string, string][] =>
  flags
    .filter(({ hidden }) => !hidden)
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ name, short, help }) => [`${short ? `-${short},` : '   '} --${name}`, help])

export function helpText(found: FoundCommand): string {
  const { short, subcommands = [] } = found.command
  return [
    `${short}\n\nUsage:\n  ${usageOf(found)}\n`,
    section(
      'Available Commands',
      subcommands
        .filter(({ hidden }) => !hidden)
        .toSorted((a, b) => (a.use < b.use ? -1 : 1))
        .map((each) => [nameOf(each), each.short]),
    ),
    section('Flags', flagRows(found.flags)),
    section('Global Flags', flagRows(globalFlags)),
  ].join('')
}
