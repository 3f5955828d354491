/** Begins a line of `orrery-grade check` whose rest is a `NewImage` as JSON. */
export const newImagePrefix = 'placeholder - '

export interface Placeholder {
  readonly namespace: string
  readonly pod: string
  readonly container: string
  readonly image: string
  /** With Run as a placeholder. */
  readonly chosen: boolean
}

/** A placeholder that the learner brought into a lesson's cluster. */
export interface NewImage extends Omit<Placeholder, 'container'> {
  /** Its repository without the registry: `grafana/grafana`, or `kibana`. */
  readonly path: string
  /** `Kind/name` of its workload, and then of the Services that select its pod. */
  readonly objects: readonly string[]
  /** Its workload was there at the start, or a Service or route from the start leads to it. */
  readonly servesStart: boolean
  /** A chart or a manifest could have brought it: its workload is new, or belongs to a Helm release. */
  readonly isInstalled: boolean
  /** The paths of the start's images that end in the same name. */
  readonly startPaths: readonly string[]
  /** Its workload had this image at the start, perhaps misspelt or with another tag. */
  readonly isSameApplication: boolean
}
