import type { Mark, Moment } from '../../../preload/contract/terminal-marks.ts'

export const interruptKey = '\x03'
/** Ctrl-E and Ctrl-U, after which Ctrl-Y brings back what was on the line. */
const clearLine = '\x05\x15'

export interface OpenShell {
  readonly id: string
  readonly machine: string
  readonly hasKubeconfig: boolean
  readonly isContinued: boolean
  /** The line that it runs, until its next prompt. */
  running?: string
}

/** Follows a login's marks and keys, to tell whether a button's command would run there at once. */
export class ShellState {
  /** The login shell, and then each shell that the one before it has started, as `ssh` does. */
  #shells: OpenShell[] = []
  /** Unknown from a key until the mark that answers it. */
  #line: string | undefined
  /** A button's lines are typed ahead, so the prompts between them are not free. */
  #linesAhead = 0
  /** What a button has typed for the user to enter. */
  #offered: string | undefined
  /** When the last key was sent, if it was Enter or Ctrl-C. */
  submittedAt: number | undefined
  /** Whether the last key left something typed. It is all that is known about a program that sends no marks. */
  hasTyped = false
  /** How often keys have been sent. A lost login counts as Ctrl-C. */
  inputs = 0
  /** What a lesson's buttons have run here, since the login connected. */
  readonly lessonCommands = new Set<string>()

  get shells(): readonly OpenShell[] {
    return this.#shells
  }

  /** Whether some lines of a button's command have yet to end. */
  get hasLinesAhead(): boolean {
    return this.#linesAhead > 0
  }

  /** Whether the innermost shell waits for a new command, with nothing on its line. */
  get isEmpty(): boolean {
    return this.#waitsWith('') && this.#offered === undefined
  }

  /** Whether its line holds only what a button has typed, which the next button may replace. */
  get holdsOffer(): boolean {
    return this.#offered !== undefined && this.#waitsWith(this.#offered)
  }

  #waitsWith(text: string): boolean {
    const shell = this.#shells.at(-1)
    return shell?.isContinued === false && shell.running === undefined && this.#linesAhead === 0 && this.#line === text
  }

  read(marks: readonly Mark[] = []): void {
    for (const [, length, meaning] of marks) if (length === 0) this.#take(meaning as Moment)
  }

  /** Notes keys that are sent to the login. */
  noteKeys(keys: string): void {
    this.inputs++
    this.#line = undefined
    this.#linesAhead = 0
    this.#offered = undefined
    this.hasTyped = !keys.endsWith('\r') && !keys.endsWith(interruptKey)
    this.submittedAt = this.hasTyped ? undefined : performance.now()
  }

  /** Returns the keys that put a button's command on the prompt, and notes them. */
  enter(command: string, runs: boolean): string {
    const lines = command.split('\n')
    const keys = (this.holdsOffer ? clearLine : '') + lines.join('\r') + (runs ? '\r' : '')
    const isMarked = this.isEmpty || this.holdsOffer
    this.noteKeys(keys)
    this.submittedAt = performance.now()
    if (isMarked && runs) this.#linesAhead = lines.length
    else if (isMarked) this.#offered = command
    return keys
  }

  #take(moment: Moment): void {
    if (moment.type === 'line') this.#line = moment.isSearching ? undefined : moment.text
    else if (moment.type === 'lost') {
      this.#shells = []
      this.lessonCommands.clear()
      this.noteKeys(interruptKey)
    } else if (moment.type === 'run') {
      const shell = this.#shells.find(({ id }) => id === moment.shell)
      if (shell) shell.running = moment.text
    } else if (moment.type === 'prompt') {
      const { shell: id, machine, kubeconfig, isContinued } = moment
      const depth = this.#shells.findIndex((shell) => shell.id === id)
      if (depth >= 0) this.#shells.length = depth
      this.#shells.push({ id, machine, hasKubeconfig: kubeconfig !== undefined, isContinued })
      this.#line = ''
      // The lines after one that starts a shell stay with the outer shell, until the new one exits.
      this.#linesAhead = depth < 0 ? 0 : Math.max(0, this.#linesAhead - 1)
    }
  }
}
