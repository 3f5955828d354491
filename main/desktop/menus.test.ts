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

test.each(['linux', 'win32', 'darwin'] as const)(
  'on %s Ctrl+= zooms in, and only macOS has Close Window',
  (platform) => {
    const actions = { openWorkspace() {}, showLog() {}, showHelp() {}, copyDiagnostics() {} }
    const items = applicationMenu(platform, actions).flatMap(
      (menu) => (menu.submenu ?? []) as MenuItemConstructorOptions[],
    )
    expect(items).toContainEqual({ role: 'zoomIn', accelerator: 'CmdOrCtrl+=', visible: false })
    expect(items.some(({ role }) => role === 'close')).toBe(platform === 'darwin')
  },
)
