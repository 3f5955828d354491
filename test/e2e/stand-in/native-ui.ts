import { existsSync } from 'node:fs'
import type { MenuItemConstructorOptions as MenuItem, MessageBoxOptions } from 'electron'
import { requireReady } from './guards.ts'

/** The native UI that the user would have seen, in order. */
export const shown: { readonly [kind: string]: string }[] = []

const roles = `undo redo cut copy paste pasteAndMatchStyle delete selectAll reload forceReload toggleDevTools resetZoom
  zoomIn zoomOut toggleSpellChecker togglefullscreen window minimize close help about services hide hideOthers unhide
  quit zoom front appMenu fileMenu editMenu viewMenu shareMenu windowMenu`.split(/\s+/)
const accelerator = /^((Cmd|Command|Ctrl|Control|CmdOrCtrl|CommandOrControl|Alt|Shift)\+)*(F\d\d?|Plus|[^+])$/

const flatten = (items: readonly MenuItem[]): MenuItem[] =>
  items.flatMap((item) => [item, ...flatten((item.submenu ?? []) as MenuItem[])])

let applicationMenu: readonly MenuItem[] = []

export const Menu = {
  buildFromTemplate(items: MenuItem[]) {
    for (const item of flatten(items)) {
      if (!item.label && !item.role && item.type !== 'separator')
        throw new TypeError('Invalid template for MenuItem: must have at least one of label, role or type')
      if (item.role && !roles.includes(item.role)) throw new TypeError(`Unknown role ${item.role}`)
      if (item.accelerator && !accelerator.test(item.accelerator))
        throw new TypeError(`Invalid accelerator ${item.accelerator}`)
    }
    return { items, popup: () => void shown.push({ menu: items.map(({ role }) => role ?? '-').join(' ') }) }
  },
  setApplicationMenu({ items }: { items: MenuItem[] }): void {
    applicationMenu = items
  },
}

export function clickMenuItem(label: string): void {
  const { click } = flatten(applicationMenu).find((item) => item.label === label)!
  ;(click as () => void)()
}

/** The user presses the first button of a message, and cancels a file dialog. */
export const dialog = {
  showErrorBox: (title: string, content: string): void => void shown.push({ error: `${title}: ${content}` }),
  async showMessageBox(...values: unknown[]) {
    requireReady('dialog module')
    const { message, detail = '' } = values.at(-1) as MessageBoxOptions
    shown.push({ message, detail })
    return { response: 0, checkboxChecked: false }
  },
  async showOpenDialog(...values: unknown[]) {
    requireReady('dialog module')
    shown.push({ openDialog: values.length > 1 ? 'modal' : 'modeless' })
    return { canceled: true, filePaths: [] }
  },
}

/** A computer without a browser or a file manager, so that the failures are exercised. */
export const shell = {
  openExternal: (url: string): Promise<void> => Promise.reject(new Error(`No application opens ${url}`)),
  /** Reports a failure in its result, and does not reject. */
  openPath: (path: string): Promise<string> => Promise.resolve(`Failed to open ${path}`),
  showItemInFolder: (path: string): void => void (existsSync(path) && shown.push({ item: path })),
}

export const clipboard = {
  writeText: async (text: string): Promise<void> => void shown.push({ clipboard: text }),
}

export const screen = {
  getPrimaryDisplay() {
    requireReady("The 'screen' module")
    return { workAreaSize: { width: 1920, height: 1080 } }
  },
}

export const powerSaveBlocker = {
  start(type: string): number {
    if (type !== 'prevent-app-suspension' && type !== 'prevent-display-sleep')
      throw new TypeError(`Unknown type ${type}`)
    return shown.push({ powerSaveBlocker: type })
  },
}
