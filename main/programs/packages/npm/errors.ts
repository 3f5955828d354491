import type { DownloadRefusal } from '../../../kernel/downloads.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'

export const manual = 'images.md#npm'

/** An error that the real npm has too. Each line of the message is printed after `npm error`. */
export class NpmError extends Error {
  readonly code: string | undefined
  readonly exitCode: number
  /** Set if the download gate gave the reason. */
  readonly refusal: DownloadRefusal | undefined

  constructor(code: string | undefined, message: string, more: { exitCode?: number; refusal?: DownloadRefusal } = {}) {
    super(message)
    this.code = code
    this.exitCode = more.exitCode ?? 1
    this.refusal = more.refusal
  }
}

/** Starts each line of a message with npm's label for its topic. */
export const labelled = (label: string, text: string): string => text.replace(/^/gm, `${label} `).replace(/ $/gm, '')

export const notInstalled = (feature: string, advice: string): NotSimulatedError =>
  new NotSimulatedError(feature, `nothing is installed; ${advice}`, { manual })
