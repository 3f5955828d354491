/** One tab of a browser with a new profile. Selectors are CSS, and mean the first match. */
export interface Driver {
  /** Leaves the current page, even if that asks first. */
  goto(url: string): Promise<void>
  /** Runs a function in the page, and awaits its result. Both the argument and the result must be JSON. */
  evaluate<Result, Argument = undefined>(
    run: (argument: Argument) => Result | Promise<Result>,
    argument?: Argument,
  ): Promise<Result>
  /** Waits until a matching element that contains `text` can be clicked, and clicks it with the mouse. */
  click(selector: string, text?: string): Promise<void>
  /** Presses a key for each character. A line break is Enter. */
  type(text: string): Promise<void>
  screenshot(path: string): Promise<void>
  close(): Promise<void>
}

export const viewport = { width: 1366, height: 716 }
export const limitMs = 120_000
