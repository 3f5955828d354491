import { appCommands, type CommandId } from '../../../preload/contract/app-commands.ts'
import { commandKeyText } from '../../shared/design/keys.ts'
import type { MenuAction } from '../../shared/design/menu-action.ts'
import { useAppCommands } from '../../shared/stores/app-commands.ts'

/** A command as an item of a button's menu. */
export function commandAction(id: CommandId, title: string = appCommands[id].title): MenuAction {
  const commands = useAppCommands()
  return {
    title,
    note: commands.whyMissing(id) ?? commandKeyText(id),
    disabled: !commands.isEnabled(id),
    run: () => commands.run(id),
  }
}
