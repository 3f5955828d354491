import type { ContextMenuParams, MenuItemConstructorOptions as MenuItem } from 'electron'
import { appCommands, isMainCommand, keysOf, menus, type CommandId } from '../../preload/contract/app-commands.ts'
import { chordParts, passesFields } from '../../preload/contract/key-chords.ts'

const separator: MenuItem = { type: 'separator' }

/** On macOS, text fields and dialogs get these keys only through a menu item with the role. */
const roles: Readonly<Partial<Record<CommandId, MenuItem['role']>>> = {
  'edit.cut': 'cut',
  'edit.copy': 'copy',
  'edit.paste': 'paste',
  'edit.selectAll': 'selectAll',
}

/** macOS has these in the menu that is named after the app. */
const appMenuIds: readonly CommandId[] = ['help.about', 'go.settings', 'file.quit']

const modifiers: Readonly<Record<string, string>> = { mod: 'CmdOrCtrl', ctrl: 'Ctrl', shift: 'Shift', alt: 'Alt' }

/** A key that types text is left out, because macOS would take it from text fields. */
function acceleratorOf(id: CommandId, isMac: boolean): string | undefined {
  const [chord] = keysOf(id, isMac)
  if (!chord || !passesFields(chord)) return undefined
  return chordParts(chord)
    .map((part) => modifiers[part] ?? (part.length === 1 ? part.toUpperCase() : part))
    .join('+')
}

/** Whether the item waits for the window to say that it can run. */
export const needsWindow = (id: CommandId): boolean => !isMainCommand(id) && !roles[id]

/** The native menu. It only shows keys: the page and `commands.ts` act on them, in any keyboard layout. */
export function applicationMenu(platform: NodeJS.Platform, run: (id: CommandId) => void): MenuItem[] {
  const isMac = platform === 'darwin'
  const item = (id: CommandId): MenuItem => ({
    id,
    label: appCommands[id].title,
    accelerator: acceleratorOf(id, isMac),
    registerAccelerator: false,
    enabled: !needsWindow(id),
    ...(roles[id] ? { role: roles[id] } : { click: () => run(id) }),
  })
  const joined = (sections: readonly MenuItem[][]): MenuItem[] =>
    sections.filter((items) => items.length > 0).flatMap((items, index) => (index > 0 ? [separator, ...items] : items))
  const own = Object.entries(menus).map(([label, sections]): MenuItem => {
    const items = sections.map((ids) => ids.filter((id) => !isMac || !appMenuIds.includes(id)).map(item))
    if (isMac && label === 'File') items.push([{ role: 'close' }])
    return { label, ...(label === 'Help' && { role: 'help' }), submenu: joined(items) }
  })
  if (!isMac) return own
  const [about, settings, quit] = appMenuIds.map(item) as [MenuItem, MenuItem, MenuItem]
  const hiding: MenuItem[] = [{ role: 'hide' }, { role: 'hideOthers' }, { role: 'unhide' }]
  const appMenu = { label: 'Orrery', submenu: joined([[about], [settings], [{ role: 'services' }], hiding, [quit]]) }
  return [appMenu, ...own.slice(0, -1), { role: 'windowMenu' }, ...own.slice(-1)]
}

/** The right-click menu for text fields and selections; empty elsewhere. */
export function contextMenu({ isEditable, selectionText, editFlags }: ContextMenuParams): MenuItem[] {
  const item = (id: CommandId, enabled = true): MenuItem => ({ role: roles[id], label: appCommands[id].title, enabled })
  if (!isEditable) return selectionText ? [item('edit.copy')] : []
  return [
    item('edit.cut', editFlags.canCut),
    item('edit.copy', editFlags.canCopy),
    item('edit.paste', editFlags.canPaste),
    separator,
    item('edit.selectAll'),
  ]
}
