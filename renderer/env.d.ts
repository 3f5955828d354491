import type { PreloadPort } from '../preload/contract/frames.ts'

declare global {
  interface Window {
    /** Set by Electron's preload. */
    readonly orrery?: PreloadPort
  }
}
