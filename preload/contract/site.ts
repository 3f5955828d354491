import type { WindowFrame } from './frames.ts'

/** What the site's build tells its page. Paths are relative to the page. */
export interface SiteFiles {
  readonly labWorker: string
  /** What the workers fetch before the guide can be used. */
  readonly startup: readonly { readonly path: string; readonly bytes: number }[]
}

/** From the site's page to the lab's worker. */
export type ToLabWorker =
  /** The first message. With `hasLink`, the page opens a lesson next, so a first visit skips the guide. */
  | { readonly type: 'start'; readonly launchedAt: number; readonly hasLink: boolean }
  | { readonly type: 'frame'; readonly frame: WindowFrame }
  /** Stores what has changed now, because the page may close. */
  | { readonly type: 'save' }
  /** Stops every lab and stores it. */
  | { readonly type: 'stop' }

export type FromLabWorker =
  | { readonly type: 'frame'; readonly text: string }
  /** Why the browser does not store progress. Undefined once it does again. */
  | { readonly type: 'storage'; readonly problem: string | undefined }
  | { readonly type: 'stopped' }
  | { readonly type: 'failed'; readonly message: string }
