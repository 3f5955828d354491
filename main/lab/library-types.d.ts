/** Each option is the `orrery serve` flag of the same name. */
export interface StartLabOptions {
  /** `standard`, `single`, `ha` or the path of a spec file. */
  readonly spec?: string
  readonly nodes?: number
  readonly seed?: number
  readonly speed?: number | 'max'
  readonly cloud?: boolean
  /** Origins that the lab may download from, such as `'https://k8s.io'`. */
  readonly allowDownloads?: readonly string[]
  /** `--mirror`: base URLs by the origin that they serve. */
  readonly mirrors?: Readonly<Record<string, string>>
  /** `'placeholder'` runs images that are neither built in nor downloaded as placeholders. */
  readonly unknownImages?: 'ask' | 'placeholder' | 'fail'
}

export interface BranchOptions {
  /** Cancels the replay. */
  readonly signal?: AbortSignal
  /** Called during the replay with a number from 0 to 1. */
  readonly onProgress?: (fraction: number) => void
}

export interface TestLab extends AsyncDisposable {
  /** Path of an administrator's kubeconfig. */
  readonly kubeconfig: string
  /** URL of the API server. */
  readonly server: string
  /** Runs the cluster ahead by milliseconds or a duration such as `'5m'`, at most 24 hours. */
  advance(duration: number | string): Promise<void>
  /** The lab's time, in milliseconds since 1970. */
  now(): Promise<number>
  /** Starts another lab that continues from `time`, a moment of this lab's past. This lab is not changed.
   *  Rejects if the run cannot be reproduced up to there. */
  branch(time: number | Date, options?: BranchOptions): Promise<TestLab>
  /** Stops the cluster and removes its files. */
  stop(): Promise<void>
}

/** Starts an ephemeral lab. Resolves when every node is Ready. */
export function startLab(options?: StartLabOptions): Promise<TestLab>
