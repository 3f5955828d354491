import type { ContextMenuParams, MenuItemConstructorOptions } from 'electron'
import { expect, test } from 'vitest'
import { applicationMenu, contextMenu } from './menus.ts'

test.each(['linux', 'win32'] as const)('on %s the menu has About and no role that binds Ctrl+W', (platform) => {
  const roles = applicationMenu(platform, { openWorkspace() {}, showLog() {}, showHelp() {}, copyDiagnostics() {} })
    .flatMap((menu) => [menu, ...((menu.submenu ?? []) as MenuItemConstructorOptions[])])
    .map((item) => item.role)
  expect(roles).toContain('about')
  for (const role of ['close', 'windowMenu']) expect(roles).not.toContain(role)
})

test('the context menu offers what applies to its target', () => {
  const menu = (target: object) => contextMenu({ editFlags: { canPaste: true }, ...target } as ContextMenuParams)
  expect(menu({ selectionText: '' })).toEqual([])
  expect(menu({ selectionText: 'pod' })).toEqual([{ role: 'copy' }])
  expect(menu({ isEditable: true })).toContainEqual({ role: 'paste', enabled: true })
})
