import { keysOf, type CommandId } from '../../../preload/contract/app-commands.ts'
import { keyTextOn } from '../../../preload/contract/key-chords.ts'
import { nodeHelp, type HelpRow } from '../../node-commands/system/node-help.ts'

/** A node does not know which computer shows its terminal, so it names the Mac's key too. */
function keyRow(id: CommandId, text: string): HelpRow {
  const [usual, onMac] = [false, true].map((isMac) => keyTextOn(keysOf(id, isMac)[0] ?? '', isMac))
  return [`${usual} (Mac: ${onMac})`, text]
}

export const helpWithKeys = nodeHelp([
  ['Tab', 'list what can come next'],
  ['Right arrow', 'take the grey suggestion'],
  keyRow('terminal.explainLine', 'explain the line before it runs'),
  keyRow('terminal.output', 'open the whole output'),
  keyRow('terminal.links', 'go through the names in the output'),
  keyRow('terminal.explain', 'open the last command’s story'),
])
