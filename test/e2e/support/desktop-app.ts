import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { has } from '../../support/host.ts'
import { until } from '../../support/until.ts'
import { electron, electronCommand, ElectronProcess, withoutRuntimeLines } from './electron-process.ts'
import type { MainFunction } from './electron-process.ts'
import { run, sharedCodeCache, type CommandOutcome } from './lab-process.ts'
import { XDisplay, type XWindow } from './x-display.ts'

/** For `describe.runIf`: real keys and dialogs need X11. */
export const hasDesktop =
  electron !== undefined && has('linux', 'Xvfb', 'openbox', 'xdotool', 'xclip', 'wmctrl', 'xprop')

export interface LaunchOptions {
  /** HOME, ORRERY_HOME and the working folder. By default a new one, which `stop` deletes. */
  readonly home?: string
  readonly env?: Readonly<Record<string, string>>
  /** The program and its first arguments. By default the built app of this clone. */
  readonly command?: readonly string[]
  /** WIDTHxHEIGHT. */
  readonly screen?: string
}

export interface MessageBox {
  readonly message: string
  readonly detail?: string
  readonly buttons?: string[]
}

/** Starts the real app on a display of its own, and attaches to its window. */
export async function launchApp(flags: readonly string[] = [], options: LaunchOptions = {}): Promise<DesktopApp> {
  const app = new DesktopApp(options, process.platform === 'linux' ? await XDisplay.start(options.screen) : undefined)
  await app.relaunch(flags).catch(async (error: unknown) => {
    await app.stop()
    throw error
  })
  return app
}

export class DesktopApp {
  readonly home: string
  /** Input through the page bypasses menus, accelerators and native dialogs; `press` and `type` do not. */
  page!: Page
  process!: ElectronProcess
  readonly #options: LaunchOptions
  readonly #display: XDisplay | undefined
  readonly #processes: ElectronProcess[] = []

  constructor(options: LaunchOptions, display: XDisplay | undefined) {
    this.#options = options
    this.#display = display
    this.home = options.home ?? mkdtempSync(join(tmpdir(), 'orrery-desktop-'))
  }

  get display(): XDisplay {
    if (!this.#display) throw new Error('Real keys and dialogs need X11')
    return this.#display
  }

  /** Resolves with the exit code of the latest launch. */
  get exited(): Promise<number | null> {
    return this.process.exited
  }

  output(): string {
    return this.process.output()
  }

  log(): string {
    return readFileSync(join(this.home, 'logs/orrery.log'), 'utf8')
  }

  /** Quits the app if it runs, and starts it on the same display and home. `page` is then the new window's. */
  async relaunch(flags: readonly string[] = [], env: LaunchOptions['env'] = {}): Promise<void> {
    if (this.#processes.length > 0) await this.quit()
    await this.launch(flags, env)
  }

  /** Like `relaunch`, but leaves the earlier process alone, as when it is still shutting down. */
  async launch(flags: readonly string[] = [], env: LaunchOptions['env'] = {}): Promise<void> {
    const environment = { ...process.env, ...this.#environment(), ...env }
    this.process = new ElectronProcess([...this.#command(), ...flags], this.home, environment)
    this.#processes.push(this.process)
    await this.attach()
    if (this.#display) await this.#display.focus(await this.window())
    // An installed app has no inspector.
    if (!this.#options.command) await this.evaluate(recordMessageBoxes)
  }

  /** Sets `page`. Playwright gives up a page whose process has crashed, so call this again after the reload. */
  async attach(): Promise<void> {
    const context = (await this.process.attach()).contexts()[0]!
    this.page = await this.process.waitFor('a window', () =>
      context.pages().find((page) => page.url().startsWith('file:')),
    )
    this.page.setDefaultTimeout(60_000)
  }

  /** A second launch on the same display and home, until it exits. */
  async runAgain(args: readonly string[] = [], cwd = this.home): Promise<CommandOutcome> {
    const [program, ...first] = this.#command()
    const outcome = await run(program!, [...first, ...args], this.#environment(), cwd)
    return { ...outcome, stderr: withoutRuntimeLines(outcome.stderr) }
  }

  /** Runs a function in the main process: `app.evaluate(({ app }) => app.getName())`. */
  evaluate<Result, Argument = undefined>(
    code: MainFunction<Argument, Result>,
    argument?: Argument,
  ): Promise<Awaited<Result>> {
    return this.process.evaluate(code, argument)
  }

  /** Real keys, by xdotool's names: `ctrl+shift+k`, `F11`, `Return`. */
  press(...keys: string[]): Promise<void> {
    return this.display.press(...keys)
  }

  type(text: string): Promise<void> {
    return this.display.type(text)
  }

  readClipboard(): Promise<string> {
    return this.display.readClipboard()
  }

  writeClipboard(text: string): Promise<void> {
    return this.display.writeClipboard(text)
  }

  /** Saves the whole screen, with menus and dialogs, as a PNG file. */
  screenshot(path: string): void {
    this.display.screenshot(path)
  }

  /** The app's window, as the window manager sees it. */
  window(): Promise<XWindow> {
    return this.process.waitFor('the native window', async () => (await this.#windowsOfType('NORMAL')).at(-1))
  }

  /** Closes the window as its title bar's button does. */
  async closeWindow(): Promise<void> {
    await this.display.close(await this.window())
  }

  /** The open native dialogs. */
  dialogs(): Promise<XWindow[]> {
    return this.#windowsOfType('DIALOG')
  }

  /** Waits for a native dialog with this title, or for any, and gives it the focus. */
  async waitForDialog(title: string | RegExp = /^/): Promise<XWindow> {
    const matches = (each: XWindow): boolean =>
      typeof title === 'string' ? each.title === title : title.test(each.title)
    const find = async (): Promise<XWindow | undefined> => (await this.dialogs()).findLast(matches)
    const dialog = await this.process.waitFor(`the dialog ${String(title)}`, find)
    await this.display.focus(dialog)
    return dialog
  }

  /** Enters a path in an open or save dialog, and waits until that has closed or asks a question. Uses the clipboard. */
  async answerFileDialog(title: string | RegExp, path: string): Promise<void> {
    const dialog = await this.waitForDialog(title)
    // Pasted, because GTK completes a path while it is typed. Selecting it shows that it has arrived.
    await until(`the dialog holds ${path}`, 60_000, async () => {
      await this.writeClipboard(path)
      await this.press('ctrl+l', 'ctrl+a', 'ctrl+v')
      return this.#canSelect(path)
    })
    // GTK ignores the button until it has read the folder.
    await this.#repeatUntilAnswered(dialog, () => this.display.click(dialog, dialog.width - 45, dialog.height - 25))
  }

  async cancelDialog(title?: string | RegExp): Promise<void> {
    const dialog = await this.waitForDialog(title)
    await this.#repeatUntilAnswered(dialog, () => this.press('Escape'))
  }

  /** Every message box since the window opened. X11 does not tell their text, so the main process records it. */
  messageBoxes(): Promise<MessageBox[]> {
    return this.evaluate(() => (globalThis as Recording).messageBoxes ?? [])
  }

  /** Waits for a message box, clicks the button with this label, and returns what the box said. */
  async answerMessageBox(button = 'OK'): Promise<MessageBox> {
    const dialog = await this.waitForDialog()
    const box = (await this.messageBoxes()).at(-1)!
    const buttons = box.buttons ?? ['OK']
    if (!buttons.includes(button)) throw new Error(`No button "${button}" in ${JSON.stringify(box)}`)
    const x = ((buttons.indexOf(button) + 0.5) / buttons.length) * dialog.width
    await this.#repeatUntilAnswered(dialog, () => this.display.click(dialog, x, dialog.height - 15))
    return box
  }

  /** Sends SIGTERM, and resolves with the exit code. The display and the home stay. */
  quit(): Promise<number | null> {
    return this.process.stop()
  }

  /** Ends the app and its display. Resolves with the app's exit code. */
  async stop(): Promise<number | null> {
    const codes = await Promise.all(this.#processes.map((each) => each.stop()))
    await this.#display?.stop()
    if (!this.#options.home) rmSync(this.home, { recursive: true, force: true, maxRetries: 10 })
    return codes.at(-1) ?? null
  }

  #command(): readonly string[] {
    return this.#options.command ?? electronCommand()
  }

  #environment(): Record<string, string> {
    const { home } = this
    const folders = { HOME: home, ORRERY_HOME: home, XDG_CONFIG_HOME: join(home, '.config') }
    // An installed app starts as on a user's first day.
    const cache = this.#options.command ? {} : sharedCodeCache
    return {
      ...folders,
      ...cache,
      KUBECONFIG: join(home, 'config'),
      ...this.#display?.environment,
      ...this.#options.env,
    }
  }

  async #windowsOfType(type: 'NORMAL' | 'DIALOG'): Promise<XWindow[]> {
    const windows = await this.display.windows()
    const typeOf = ({ id }: XWindow): Promise<string> =>
      this.display.run('xprop', '-id', id, '_NET_WM_WINDOW_TYPE').catch(() => '')
    const types = await Promise.all(windows.map(typeOf))
    return windows.filter((_, index) => types[index]!.includes(`_TYPE_${type}`))
  }

  /** Selected text is X11's primary selection. */
  #canSelect(text: string): Promise<boolean> {
    const isSelected = async (): Promise<boolean> => {
      await this.press('ctrl+a')
      const selected = await this.display.run('xclip', '-selection', 'primary', '-out').catch(() => '')
      // GTK completes a folder's name with a slash.
      return selected === text || selected === `${text}/`
    }
    return succeeds(until('the text is selected', 5_000, isSelected))
  }

  async #repeatUntilAnswered(dialog: XWindow, act: () => Promise<void>): Promise<void> {
    const isAnswered = async (): Promise<boolean> => (await this.dialogs()).at(-1)?.id !== dialog.id
    await until(`"${dialog.title}" is answered`, 60_000, async () => {
      await act()
      return succeeds(until('an answer', 3_000, isAnswered))
    })
  }
}

const succeeds = (attempt: Promise<void>): Promise<boolean> =>
  attempt.then(
    () => true,
    () => false,
  )

interface Recording {
  messageBoxes?: MessageBox[]
}

/** The boxes still open, and still wait for a real answer. */
const recordMessageBoxes: MainFunction<undefined, void> = ({ dialog }) => {
  const boxes: MessageBox[] = ((globalThis as Recording).messageBoxes = [])
  dialog.showMessageBox = new Proxy(dialog.showMessageBox.bind(dialog), {
    apply(show, self, args: unknown[]): unknown {
      const { message, detail, buttons } = args.at(-1) as MessageBox
      boxes.push({ message, detail, buttons })
      return Reflect.apply(show, self, args)
    },
  })
}
