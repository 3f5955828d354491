/** Entering or leaving the alternate screen, or a terminal reset. */
const switches = /\x1b\[\?(?:1049|1047|47)[hl]|\x1bc/g
/** `more` stays on the normal screen, and waits at this prompt. */
const morePrompt = /--More--\(\d+%\)\x1b\[m$/
/** How the prompts of shells and database clients end. */
const promptEnd = /[#$>] (?:\x1b\[[\d;?]*[a-zA-Z])*$/
/** Longer than any of these, which can be split between two writes. */
const tailLength = 32

/** Follows a terminal's output to tell whether a program such as an editor or a pager has the screen. */
export class ScreenMode {
  #tail = ''
  #isAlternate = false
  /** Whether the output has ever ended in a prompt. */
  hasPrompted = false

  get isTaken(): boolean {
    return this.#isAlternate || morePrompt.test(this.#tail)
  }

  /** A guess, for programs that send no marks. */
  get endsInPrompt(): boolean {
    return !this.#isAlternate && promptEnd.test(this.#tail)
  }

  /** Call it when keys are sent, whose echo has yet to arrive. */
  forgetPrompt(): void {
    if (this.endsInPrompt) this.#tail = ''
  }

  read(data: string): void {
    const text = this.#tail + data
    const last = text.match(switches)?.at(-1)
    if (last) this.#isAlternate = last.endsWith('h')
    this.#tail = text.slice(-tailLength)
    this.hasPrompted ||= this.endsInPrompt
  }
}
