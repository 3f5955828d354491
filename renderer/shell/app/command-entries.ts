import {
  CircleHelp,
  FlaskConical,
  FolderOpen,
  GitBranch,
  PanelsTopLeft,
  SquareTerminal,
  Timer,
  WalletCards,
  Waypoints,
} from '@lucide/vue'
import type { Component } from 'vue'
import { appCommands, commandIds, groupOf, type CommandId } from '../../../preload/contract/app-commands.ts'
import { commandKeyText } from '../../shared/design/keys.ts'
import { leavesLab, type PaletteEntry } from '../../shared/design/palette-entry.ts'
import { phrased } from '../../shared/search/phrasings.ts'
import { useAppCommands } from '../../shared/stores/app-commands.ts'
import { viewHint } from './view-entries.ts'
import { availableViews } from './views.ts'

const icons: Readonly<Record<string, Component>> = {
  File: FolderOpen,
  Lab: FlaskConical,
  Time: Timer,
  Terminal: SquareTerminal,
  'Go to': Waypoints,
  View: PanelsTopLeft,
  Branch: GitBranch,
  Cards: WalletCards,
  Quiz: CircleHelp,
  Help: CircleHelp,
}

const warnings: Readonly<Partial<Record<CommandId, string>>> = {
  'lab.restart': 'Every machine restarts.',
  'lab.example': leavesLab('the example'),
  'lab.disconnect': 'This leaves the real cluster for your lab.',
  'file.quit': 'Orrery closes.',
  'branch.here': leavesLab('a branch of it'),
  'branch.showBranch': leavesLab('its branch'),
  'branch.showOriginal': 'This leaves the branch, which is kept.',
  'cards.timed': leavesLab('a round of cards'),
  'cards.due': leavesLab('a round of cards'),
  'cards.end': 'This leaves the round for your lab.',
}

/** The palette's entries for the table of commands. */
export function commandEntries(): PaletteEntry[] {
  const commands = useAppCommands()
  const views = availableViews()
  function entryOf(id: CommandId): PaletteEntry {
    const { title } = appCommands[id]
    const view = views.find(({ name }) => id === `go.${name}`)
    return {
      id,
      title,
      hint: view ? viewHint(view) : groupOf(id).toLowerCase(),
      document: phrased(id, title),
      detail: commands.whyMissing(id),
      warning: warnings[id],
      destroys: id === 'branch.discard',
      isConfirmedByName: true,
      icon: view?.icon ?? icons[groupOf(id)],
      keys: commandKeyText(id),
      disabled: !commands.isEnabled(id),
      run: () => commands.run(id),
    }
  }
  return commandIds.filter((id) => appCommands[id].inPalette !== false && commands.exists(id)).map(entryOf)
}
