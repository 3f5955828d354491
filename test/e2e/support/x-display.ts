import { execFile, spawn, type ChildProcess, type StdioOptions } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { until } from '../../support/until.ts'
import { xwdToPng } from './xwd-to-png.ts'

export interface XWindow {
  readonly id: string
  readonly title: string
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

const limitMs = 60_000

/** A private X server with a window manager, and a user's keyboard, mouse and clipboard on it. */
export class XDisplay {
  readonly #folder = mkdtempSync(join(tmpdir(), 'orrery-display-'))
  readonly #children: ChildProcess[] = []
  #name = ''

  static async start(size = '1440x900'): Promise<XDisplay> {
    const display = new XDisplay()
    await display.#start(size).catch(async (error: unknown) => {
      await display.stop()
      throw error
    })
    return display
  }

  async #start(size: string): Promise<void> {
    const options = ['-displayfd', '1', '-screen', '0', `${size}x24`, '-fbdir', this.#folder, '-nolisten', 'tcp']
    const server = this.#spawn('Xvfb', [...options, '-noreset'], ['ignore', 'pipe', 'ignore'])
    const [number] = (await Promise.race([once(server.stdout!, 'data'), once(server, 'exit')])) as [unknown]
    if (!Buffer.isBuffer(number)) throw new Error('Xvfb did not start; test/README.md lists the programs to install')
    this.#name = `:${number.toString().trim()}`
    this.#spawn('openbox', ['--sm-disable'], 'ignore')
    await this.windows()
  }

  /** What a program needs to open on this display, away from the session of whoever runs the tests. */
  get environment(): Record<string, string> {
    return {
      DISPLAY: this.#name,
      WAYLAND_DISPLAY: '',
      XDG_SESSION_TYPE: 'x11',
      DBUS_SESSION_BUS_ADDRESS: 'disabled:',
      GSETTINGS_BACKEND: 'memory',
      NO_AT_BRIDGE: '1',
    }
  }

  /** Runs an X client, such as xprop, and returns its output. */
  async run(program: string, ...args: string[]): Promise<string> {
    return (await promisify(execFile)(program, args, { env: this.#clientEnvironment(), timeout: limitMs })).stdout
  }

  /** Presses keys one after another, by xdotool's names: `ctrl+shift+k`, `F11`, `Return`. */
  async press(...keys: string[]): Promise<void> {
    await this.run('xdotool', 'key', '--delay', '30', ...keys)
  }

  async type(text: string): Promise<void> {
    for (const [index, line] of text.split('\n').entries()) {
      if (index > 0) await this.press('Return')
      if (line) await this.run('xdotool', 'type', '--delay', '15', '--', line)
    }
  }

  /** Clicks at a point of a window. Button 3 is the right one. */
  async click({ id }: XWindow, x: number, y: number, button = 1): Promise<void> {
    await this.run('xdotool', 'mousemove', '--window', id, ...[x, y].map((n) => n.toFixed()), 'click', `${button}`)
  }

  readClipboard(): Promise<string> {
    return this.run('xclip', '-selection', 'clipboard', '-out').catch(() => '')
  }

  async writeClipboard(text: string): Promise<void> {
    // xclip serves the text for as long as it owns the selection.
    this.#spawn('xclip', ['-selection', 'clipboard', '-quiet'], ['pipe', 'ignore', 'ignore']).stdin!.end(text)
    await until('the clipboard holds the text', limitMs, async () => (await this.readClipboard()) === text)
  }

  /** The managed windows, oldest first. */
  async windows(): Promise<XWindow[]> {
    let list = ''
    // wmctrl fails until the window manager runs, and if a window closes meanwhile.
    const read = async (): Promise<boolean> => ((list = await this.run('wmctrl', '-lG')), true)
    await until('wmctrl lists the windows', limitMs, () => read().catch(no))
    return [...list.matchAll(/^(\S+) +\S+ +(\S+) +(\S+) +(\d+) +(\d+) +\S+ ?(.*)$/gm)].map(([, id, ...rest]) => {
      const [x, y, width, height] = rest.map(Number) as [number, number, number, number]
      return { id: id!, title: rest[4]!, x, y, width, height }
    })
  }

  async focus({ id, title }: XWindow): Promise<void> {
    await until(`"${title}" has the focus`, limitMs, async () => {
      if (Number(await this.run('xdotool', 'getwindowfocus').catch(no)) === Number(id)) return true
      await this.run('wmctrl', '-ia', id)
      return false
    })
  }

  /** Asks a window to close, as its title bar's button does. */
  async close({ id }: XWindow): Promise<void> {
    await this.run('wmctrl', '-ic', id)
  }

  /** Saves the whole screen as a PNG file. */
  screenshot(path: string): void {
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, xwdToPng(readFileSync(join(this.#folder, 'Xvfb_screen0'))))
  }

  async stop(): Promise<void> {
    for (const child of this.#children.splice(0).reverse()) if (child.kill()) await once(child, 'exit')
    rmSync(this.#folder, { recursive: true, force: true })
  }

  #clientEnvironment(): NodeJS.ProcessEnv {
    return { ...process.env, ...this.environment, HOME: this.#folder, XDG_CONFIG_HOME: '', LC_ALL: 'C.UTF-8' }
  }

  /** The child ends with this process even if that is killed, and every X client ends with the server. */
  #spawn(program: string, args: readonly string[], stdio: StdioOptions): ChildProcess {
    const child = spawn('setpriv', ['--pdeathsig', 'TERM', program, ...args], { env: this.#clientEnvironment(), stdio })
    this.#children.push(child)
    return child
  }
}

const no = (): false => false
