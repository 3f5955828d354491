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

export interface TestLab extends AsyncDisposable {
  /** Path of an administrator's kubeconfig. */
  readonly kubeconfig: string
  /** URL of the API server. */
  readonly server: string
  /** Runs the cluster ahead by milliseconds or a duration such as `'5m'`, at most 24 hours. */
  advance(duration: number | string): Promise<void>
  /** Stops the cluster and removes its files. */
  stop(): Promise<void>
}

/** Starts an ephemeral lab. Resolves when every node is Ready. */
export function startLab(options?: StartLabOptions): Promise<TestLab>
