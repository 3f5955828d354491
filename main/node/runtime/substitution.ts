import type { Kernel } from '../../kernel/kernel.ts'
import type { ContainerConfig, PodSandboxConfig } from '../cri.ts'
import type { ImageManifest } from './images/image.ts'
import type { Program } from './processes/program.ts'

/** What runs in place of a container's own image and command. */
export interface Substitute {
  readonly image: ImageManifest
  /** Runs as the main process, and as every command that the image lacks. */
  readonly program: Program
  /** The exit code of a probe's or hook's command, or undefined to run the command. */
  exitCodeOf(command: readonly string[]): number | undefined
}

/** Replaces chosen images and containers on every node, whether or not the images are simulated. */
export interface Substitution {
  /** What a pull of `image`, as the pod spec names it, returns. */
  imageFor(image: string): ImageManifest | undefined
  substituteFor(pod: PodSandboxConfig, container: ContainerConfig): Substitute | undefined
}

const substitutions = new WeakMap<Kernel, Substitution>()

export function setSubstitution(kernel: Kernel, substitution: Substitution): void {
  substitutions.set(kernel, substitution)
}

export const substitutionOf = (kernel: Kernel): Substitution | undefined => substitutions.get(kernel)
