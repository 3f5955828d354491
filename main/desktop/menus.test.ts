import type { ContextMenuParams, MenuItemConstructorOptions } from 'electron'
import { expect, test } from 'vitest'
import { appCommands, menus, type CommandId } from '../../preload/contract/app-commands.ts'
import { applicationMenu, contextMenu } from './menus.ts'

const itemsOn = (platform: NodeJS.Platform, run: (id: CommandId) => void = () => {}) =>
  applicationMenu(platform, run).flatMap((menu) => (menu.submenu ?? []) as MenuItemConstructorOptions[])

test.each(['linux', 'win32', 'darwin'] as const)("on %s each command of the table's menus stands once", (platform) => {
  const ran: string[] = []
  const items = itemsOn(platform, (id) => ran.push(id)).filter(({ id }) => id)
  expect(items.map(({ id }) => id).sort()).toEqual(Object.values(menus).flat(2).sort())
  for (const { id, label, click, role } of items) {
    expect(label).toBe(appCommands[id as CommandId].title)
    ;(click as (() => void) | undefined)?.()
    expect(ran.splice(0)).toEqual(role ? [] : [id])
  }
})

test.each(['linux', 'win32'] as const)('on %s the menu binds no key, and so none of the shell', (platform) => {
  expect(itemsOn(platform).filter((item) => item.type !== 'separator' && item.registerAccelerator !== false)).toEqual(
    [],
  )
})

test('macOS has its usual keys, and none that types text', () => {
  const items = itemsOn('darwin')
  const accelerators = Object.fromEntries(items.map(({ id, accelerator }) => [id ?? '', accelerator]))
  expect(accelerators).toMatchObject({
    'file.quit': 'CmdOrCtrl+Q',
    'edit.redo': 'CmdOrCtrl+Shift+Z',
    'view.fullScreen': 'CmdOrCtrl+Ctrl+F',
    'time.toggle': undefined,
  })
  expect(items.map(({ role }) => role)).toEqual(expect.arrayContaining(['close', 'hide', 'copy', 'paste']))
})

test('the context menu offers what applies to its target', () => {
  const menu = (target: object) => contextMenu({ editFlags: { canPaste: true }, ...target } as ContextMenuParams)
  expect(menu({ selectionText: '' })).toEqual([])
  expect(menu({ selectionText: 'pod' })).toEqual([{ role: 'copy', label: 'Copy', enabled: true }])
  expect(menu({ isEditable: true })).toContainEqual({ role: 'paste', label: 'Paste', enabled: true })
})
