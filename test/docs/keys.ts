import { appCommands, commandGroups, commandIds, groupOf, keysOf } from '../../preload/contract/app-commands.ts'
import type { CommandId } from '../../preload/contract/app-commands.ts'
import { isKeptByBrowsers, keyTextOn } from '../../preload/contract/key-chords.ts'
import { code, table } from './markdown.ts'

function keysText(id: CommandId, isMac: boolean): string {
  const mark = (keys: string): string => (appCommands[id].inMain || isKeptByBrowsers(keys) ? ' †' : '')
  return keysOf(id, isMac)
    .map((keys) => code(keyTextOn(keys, isMac)) + mark(keys))
    .join(' or ')
}

function section(group: string): string[] {
  const ids = commandIds.filter((id) => groupOf(id) === group && keysOf(id, false).length > 0)
  const rows = ids.map((id) => [appCommands[id].title, keysText(id, false), keysText(id, true)])
  return rows.length === 0 ? [] : [`## ${group} keys\n\n${table(['Action', 'Windows and Linux', 'macOS'], rows)}`]
}

const firstKey = (id: CommandId): string =>
  `${code(keyTextOn(keysOf(id, false)[0]!, false))} (${code(keyTextOn(keysOf(id, true)[0]!, true))} on macOS)`

export const page = (): string => `
# Keyboard shortcuts

This page lists every keyboard shortcut of the window. To run a command that has no key, press
${firstKey('view.palette')} and type its name.

Text that you type outside a field or dialog goes to the terminal. To use a shortcut without Ctrl or ⌘, first hide the
terminal, or leave it with ${firstKey('terminal.leave')}.

Keys work in any keyboard layout. If your layout lacks a key's character, press the key that has it on a US keyboard.
A key that is marked † works only in the desktop app.

${Object.values(commandGroups).flatMap(section).join('\n\n')}
`
