import { Menu, type BrowserWindow } from 'electron'
import { appCommands, commandIds, isMainCommand, keysOf, type CommandId } from '../../preload/contract/app-commands.ts'
import { BridgeError } from '../../preload/contract/bridge.ts'
import { chordsOf } from '../../preload/contract/key-chords.ts'
import type { LabServices } from '../../preload/contract/services.ts'
import type { MainCommands } from './main-commands.ts'
import { applicationMenu, needsWindow } from './menus.ts'

const isMac = process.platform === 'darwin'

/** Connects the table of commands to the native menu and the keyboard. Returns `services` with the window's part. */
export function withCommands(services: LabServices, window: BrowserWindow, own: MainCommands): LabServices {
  let tellWindow: ((id: CommandId) => void) | undefined
  const run = (id: CommandId): void => (isMainCommand(id) ? own[id]() : tellWindow?.(id))
  const menu = Menu.buildFromTemplate(applicationMenu(process.platform, run))
  Menu.setApplicationMenu(menu)
  hideMenuBar(window)
  handleKeys(window, own)

  const enable = (ids: readonly string[]): void => {
    for (const id of commandIds.filter(needsWindow)) {
      const item = menu.getMenuItemById(id)
      if (item) item.enabled = ids.includes(id)
    }
  }
  return {
    ...services,
    calls: {
      ...services.calls,
      'desktop.run': ({ id }) => {
        if (!isMainCommand(id)) throw new BridgeError({ code: 'not-found', message: `there is no command ${id}` })
        own[id]()
        return null
      },
      'desktop.enable': ({ ids }) => (enable(ids), null),
    },
    streams: {
      ...services.streams,
      'desktop.commands': (_, emit) => {
        tellWindow = emit
        return () => {
          if (tellWindow !== emit) return
          tellWindow = undefined
          enable([])
        }
      },
    },
  }
}

/**
 * A window's own menu bar ignores the theme, and takes the focus at a tap on Alt. The top bar has the same menu, and
 * macOS and desktops with a global menu still show the native one.
 */
function hideMenuBar(window: BrowserWindow): void {
  const hide = (): void => window.setMenuBarVisibility(false)
  hide()
  window.on('leave-full-screen', hide)
}

/** These keys are taken before the page sees them, so they work wherever the focus is. */
function handleKeys(window: BrowserWindow, own: MainCommands): void {
  const ids = commandIds.filter(isMainCommand)
  window.webContents.on('before-input-event', (event, input) => {
    if (input.type !== 'keyDown') return
    const [id] = chordsOf(input, isMac).flatMap((chord) => ids.filter((each) => keysOf(each, isMac).includes(chord)))
    if (!id) return
    event.preventDefault()
    if (!input.isAutoRepeat || appCommands[id].repeats) own[id]()
  })
}
