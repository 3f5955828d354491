import type { ILink, Terminal } from '@xterm/xterm'
import type { CommandSummary } from '../../../../preload/contract/history.ts'
import { useCommands } from '../../../shared/stores/commands.ts'
import { usePlayer } from '../../../shared/stores/player.ts'
import { isLinkClick, linkClick } from '../link-click.ts'
import { cellsOf, lineAt, type BufferLine } from '../cells/buffer-lines.ts'
import { typedAt, type Block, type Blocks } from './blocks.ts'
import { hostCommandOf } from './host-commands.ts'

/** Finds the last command of a block's line that has a story. */
export const commandIn = ({ storyIds }: Block): CommandSummary | undefined =>
  useCommands().all.find(({ id }) => storyIds.includes(id))

/** Makes the commands in the scrollback links to their stories. */
export function useCommandLinks(terminal: Terminal, blocks: Blocks, isHost: boolean): void {
  const commands = useCommands()
  const player = usePlayer()
  const { normal: buffer } = terminal.buffer

  function commandOf(line: BufferLine): { story: CommandSummary; at: number } | undefined {
    if (terminal.buffer.active.type === 'alternate') return undefined
    if (isHost) return hostCommandOf(buffer, line, commands.all)
    const block = blocks.all.value.findLast((each) => each.line?.line === line.firstRow)
    const story = block && commandIn(block)
    return story && { story, at: Math.max(0, typedAt(line.text, block.text)) }
  }

  function linkAt(row: number): ILink | undefined {
    const line = lineAt(buffer, row)
    const command = commandOf(line)
    if (!command) return undefined
    return {
      text: line.text,
      range: cellsOf(buffer, line, command.at, line.text.trimEnd().length - command.at),
      decorations: { underline: true, pointerCursor: false },
      hover: () => terminal.element?.setAttribute('title', `${linkClick} to open this command’s story`),
      leave: () => terminal.element?.removeAttribute('title'),
      activate(event) {
        // xterm.js keeps a row's links until the pointer visits another row, even if the row has changed.
        const current = isLinkClick(event) && !terminal.hasSelection() && commandOf(lineAt(buffer, row))
        if (current) void player.openLine(current.story)
      },
    }
  }

  terminal.registerLinkProvider({
    provideLinks(row, provide) {
      const link = linkAt(row - 1)
      provide(link && [link])
    },
  })
}
