export interface CheckpointSummary {
  readonly name: string
  /** Wall time, in ms since the epoch. */
  readonly savedAt: number
  readonly bytes: number
}

/** Names the state that the latest restore replaced, for as long as Recently deleted holds it. */
export const undoCheckpoint = 'before-restore'
/** Limits on the unpacked size of an exported lab. */
export const archiveLimits = { bytes: 2 * 1024 ** 3, entries: 50_000 }
export const labExtension = '.orrery'

/** What a checkpoint or an export lacks. */
export interface CopyReport {
  /** The paths of links, unportable names, Git's settings and hooks, and the history that did not fit. */
  readonly skipped: readonly string[]
  /** Sentences about faults that the copy starts without, such as a powered-off node. */
  readonly notes: readonly string[]
  /** The id of the entry of Recently deleted that holds what the action replaced. */
  readonly undo?: string | undefined
}

export interface ExportedLab extends CopyReport {
  /** The path that the desktop app wrote, or the name to download it under. */
  readonly file: string
  readonly download?: { readonly id: string; readonly bytes: number }
}

interface Call<Argument, Result = null> {
  readonly argument: Readonly<Argument>
  readonly result: Readonly<Result>
}

/** These calls act on the current lab's checkpoints. */
export interface CheckpointCalls {
  'checkpoint.list': Call<null, CheckpointSummary[]>
  /** The lab keeps running. */
  'checkpoint.save': Call<{ name: string; replace?: boolean }, CopyReport>
  /** Resolves when the lab has restarted. */
  'checkpoint.restore': Call<{ name: string }>
  /** Moves it into Recently deleted, which a full disk refuses. `permanently` keeps nothing, and works there too. */
  'checkpoint.delete': Call<{ name: string; permanently?: boolean }>
  /** Packs a checkpoint, or the current state, where the desktop app's dialog says or else for download. Null after Cancel. */
  'checkpoint.export': Call<{ name?: string }, ExportedLab | null>
  'checkpoint.download': Call<{ id: string; offset: number }, { data: string }>
  /** Lets an imported lab call webhooks outside the simulation. */
  'checkpoint.trust': Call<{ lab: string }>
}
