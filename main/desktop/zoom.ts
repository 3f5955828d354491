import type { WebContents } from 'electron'

/** A browser's steps. */
export const zoomFactors: readonly number[] = [0.5, 0.67, 0.75, 0.8, 0.9, 1, 1.1, 1.25, 1.5, 1.75, 2, 2.5, 3]

/** One zoom for the whole window. Chromium keeps one for each `file:` URL, and so for each route. */
export class Zoom {
  factor: number
  readonly #contents: WebContents
  readonly #onChange: () => void

  constructor(contents: WebContents, factor: number, onChange: () => void) {
    this.factor = factor
    this.#contents = contents
    this.#onChange = onChange
    const apply = (): void => this.#apply()
    contents.on('did-navigate', apply).on('did-navigate-in-page', apply).on('dom-ready', apply)
  }

  step(by: 1 | -1): void {
    this.#set(zoomFactors[zoomFactors.indexOf(this.factor) + by] ?? this.factor)
  }

  reset(): void {
    this.#set(1)
  }

  #set(factor: number): void {
    this.factor = factor
    this.#apply()
    this.#onChange()
  }

  #apply(): void {
    if (Math.abs(this.#contents.getZoomFactor() - this.factor) > 0.001) this.#contents.setZoomFactor(this.factor)
  }
}
