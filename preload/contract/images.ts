import type { PodAssumption } from '../../main/api/machinery/assumption.ts'

/** A failed pull of an image that the catalogue lacks. */
export interface MissingImage {
  /** As the pod names it, with `:latest` added if it has no tag. */
  readonly image: string
  /** Set if allowing downloads from this origin would fix the pull. */
  readonly origin?: string
  /** Docker asked for the image, so no pod fails for lack of it. */
  readonly byDocker?: true
}

/** A container in which a placeholder runs, or ran. */
export interface PlaceholderContainer {
  readonly namespace: string
  readonly pod: string
  readonly container: string
  readonly image: string
  /** Why it is a placeholder, as a clause: "it was not downloaded". */
  readonly reason: string
  /** The user chose "Run as a placeholder", and can undo that. */
  readonly chosen: boolean
}

/** A VOLUME of a container's image that lies below one of the container's mounts, and holds or hides files. */
export interface CoveredVolume {
  readonly namespace: string
  readonly pod: string
  readonly container: string
  readonly volume: string
  readonly mountPath: string
  /** The mounted volume has files in that directory, which the container cannot see. */
  readonly hidesFiles: boolean
}

/** In place of an image: every one whose repository the catalogue lacks, and that cannot be downloaded. */
export const everyImage = '*'

export interface ImagesState {
  /** Whether `everyImage` is chosen. Absent if `--unknown-images` or a lesson has decided. */
  readonly runsEvery?: boolean | undefined
  readonly missing: readonly MissingImage[]
  readonly placeholders: readonly PlaceholderContainer[]
  /** What the nodes have excused. Some may be of pods that are gone. */
  readonly assumptions: readonly PodAssumption[]
  readonly coveredVolumes?: readonly CoveredVolume[] | undefined
}

export interface ImageCalls {
  /** Runs an image outside the catalogue as a placeholder from now on, or stops doing so. The lab stores the choice. */
  'images.setPlaceholder': {
    readonly argument: { readonly image: string; readonly placeholder: boolean }
    readonly result: null
  }
  /** Those of the images that the lab neither has, nor would run as placeholders. */
  'images.findMissing': {
    readonly argument: { readonly images: readonly string[] }
    readonly result: readonly string[]
  }
}

export interface ImageStreams {
  'images.state': { readonly argument: null; readonly event: ImagesState }
}
