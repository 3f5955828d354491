import { app, dialog, type BrowserWindow } from 'electron'
import { once } from 'node:events'
import { hasUnsavedWork } from '../../preload/contract/lessons.ts'
import { endProgramsText } from '../../preload/contract/terminal.ts'
import { lessonOf } from '../lab/lessons/services.ts'
import { Lab } from '../lab/lifecycle/lab.ts'
import type { OpenLab } from '../lab/open-lab.ts'
import { releaseAllLocks } from '../lab/store/lock.ts'
import type { LogFile } from './log-file.ts'
import { announceClosing } from './single-instance.ts'

/** A page that hangs never finishes closing. */
const pageCloseMsMax = 3_000
/** After five seconds, Windows takes the app for hung. */
const sessionEndMsMax = 4_000

/** Holds every quit until the user has agreed to what it ends, the lab is on disk and its terminals have exited. */
export class Quitting {
  #phase: 'running' | 'asking' | 'closing' | 'closed' = 'running'
  #window: BrowserWindow | undefined
  readonly #question = new AbortController()
  readonly #open: OpenLab
  readonly #log: LogFile

  constructor(open: OpenLab, log: LogFile) {
    this.#open = open
    this.#log = log
    app.on('window-all-closed', () => this.#close())
    app.on('before-quit', (event) => {
      if (this.#phase === 'closed') return
      event.preventDefault()
      void this.#request()
    })
  }

  get isClosing(): boolean {
    return this.#phase === 'closing' || this.#phase === 'closed'
  }

  guard(window: BrowserWindow): void {
    this.#window = window
    window.on('close', (event) => {
      if (this.isClosing) return
      event.preventDefault()
      void this.#request()
    })
    // Windows emits no `before-quit` for a shutdown or logout, and kills the app once `session-end` has returned.
    window.on('query-session-end', () => this.#close())
    window.on('session-end', () => {
      this.#log.write('Windows ended the session before the lab had stopped')
      Lab.stopAllSync(sessionEndMsMax)
      releaseAllLocks()
    })
    // Nobody is there to answer a signal. Electron has replaced the handlers from before `ready` with a plain quit.
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
      process.removeAllListeners(signal).on(signal, () => this.#close())
  }

  async #request(): Promise<void> {
    if (this.#phase !== 'running') return
    this.#phase = 'asking'
    const isAgreed = await this.#ask()
    if (isAgreed) this.#close()
    else if (!this.isClosing) this.#phase = 'running'
  }

  async #ask(): Promise<boolean> {
    const losses = await this.#losses()
    const window = this.#window
    if (losses.length === 0 || !window || window.isDestroyed()) return true
    if (window.isMinimized()) window.restore()
    const { response } = await dialog.showMessageBox(window, {
      type: 'warning',
      title: 'Quit Orrery?',
      message: 'Quit Orrery?',
      detail: losses.join('\n\n'),
      buttons: ['Cancel', 'Quit'],
      defaultId: 0,
      cancelId: 0,
      noLink: true,
      signal: this.#question.signal,
    })
    return response === 1
  }

  async #losses(): Promise<string[]> {
    const programs = await this.#open.hostPrograms()
    const losses = programs.length > 0 ? [endProgramsText(programs)] : []
    if (hasUnsavedWork(lessonOf(this.#open.services)))
      losses.push('The open lesson is not saved, so quitting deletes its cluster with your work in it.')
    return losses
  }

  #close(): void {
    if (this.isClosing) return
    this.#phase = 'closing'
    announceClosing()
    this.#question.abort()
    void this.#closeWindow()
      .then(() => this.#open.close())
      .catch((error: unknown) => this.#log.write(`Closing the lab failed: ${String(error)}`))
      .finally(() => {
        this.#phase = 'closed'
        setImmediate(() => app.quit())
      })
  }

  /** The window goes first: its page saves notes as it closes, and could only show errors while the lab stops. */
  async #closeWindow(): Promise<void> {
    const window = this.#window
    if (!window || window.isDestroyed()) return
    const closed = once(window, 'closed', { signal: AbortSignal.timeout(pageCloseMsMax) })
    window.close()
    await closed.catch(() => window.destroy())
  }
}
