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
  /** The link's lesson has opened, or else the free lab is needed. */
  | { readonly type: 'link-tried' }
  /** Stores what has changed now, because the page may close. */
  | { readonly type: 'save' }
  /** Stops every lab and stores it. */
  | { readonly type: 'stop' }

/** Why one of the site's files is not here yet. With `missing`, the host answers, but a reload is likely needed. */
export type FileWait = 'loading' | 'unreachable' | 'missing'

/** Any worker's news of the site's own files. Each parent passes it on to the page. */
export type FileReport =
  | { readonly type: 'loaded'; readonly url: string }
  | { readonly type: 'file-wait'; readonly wait: FileWait | undefined }

/** Whether an import failed because its file did not arrive, and not in its code. Browsers tell that only in words. */
export const isMissingFile = (error: unknown): boolean =>
  /dynamically imported module|module script failed|valid JavaScript MIME type|preload CSS/.test(String(error))

/** The storage problem of a tab whose files another tab has loaded since. */
export const supersededProblem = 'Orrery has moved to another tab.'

export type FromLabWorker =
  | Extract<FileReport, { type: 'loaded' }>
  | { readonly type: 'frame'; readonly text: string }
  /** Why the browser does not store progress. Undefined once it does again. */
  | { readonly type: 'storage'; readonly problem: string | undefined }
  /** There is progress worth keeping. Sent once. */
  | { readonly type: 'has-progress' }
  | { readonly type: 'stopped' }
  | { readonly type: 'failed'; readonly message: string }
