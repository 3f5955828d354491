import { expect, test } from 'vitest'
import { assistantConfiguration } from './configuration.ts'

const lab = { options: { product: '/app' } }
const configuration = (execPath: string, env = {}) =>
  assistantConfiguration(lab as never, { execPath, env, versions: { electron: '1' } } as never)

test('an AppImage starts as the app, and VS Code’s file has its own key', () => {
  const { clients } = configuration('/tmp/mount/orrery', { APPDIR: '/tmp/mount', APPIMAGE: '/opt/Orrery.AppImage' })
  const files = Object.fromEntries(clients.map(({ name, text }) => [name, JSON.parse(text) as unknown]))
  const orrery = { command: '/opt/Orrery.AppImage', args: ['mcp'], env: { ELECTRON_RUN_AS_NODE: '' } }
  expect(files['Cursor']).toEqual({ mcpServers: { orrery } })
  expect(files['VS Code']).toEqual({ servers: { orrery: { type: 'stdio', ...orrery } } })
})

test('a Mac app that was never moved has a temporary path', () => {
  const app = 'Orrery.app/Contents/MacOS/Orrery'
  expect(configuration(`/private/var/folders/x/T/AppTranslocation/1/d/${app}`).isTranslocated).toBe(true)
  expect(configuration(`/Applications/${app}`).isTranslocated).toBe(false)
})
