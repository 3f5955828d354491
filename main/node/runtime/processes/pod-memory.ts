import type { TmpfsCharge } from '../files/tmpfs.ts'

/** A pod's memory cgroup. The tmpfs files of a container that exits stay charged to it. */
export class PodMemory {
  readonly #charges = new Set<TmpfsCharge>()
  readonly #limitBytes: () => number
  readonly #processBytes: () => number

  /** `limitBytes` returns 0 for no limit. `processBytes` returns the memory of the pod's running processes. */
  constructor(limitBytes: () => number, processBytes: () => number) {
    this.#limitBytes = limitBytes
    this.#processBytes = processBytes
  }

  /** Called before each write to a tmpfs. */
  add(charge: TmpfsCharge): void {
    this.#charges.add(charge)
  }

  /** Whether the pod would exceed its limit. Without tmpfs files, its containers' limits are enough. */
  exceeds(moreBytes: number): boolean {
    const limitBytes = this.#charges.size > 0 ? this.#limitBytes() : 0
    if (limitBytes <= 0) return false
    const roomBytes = limitBytes - this.#processBytes() - moreBytes
    const total = (bytesOf: (charge: TmpfsCharge) => number): number =>
      [...this.#charges].reduce((sum, charge) => sum + bytesOf(charge), 0)
    return total(({ boundBytes }) => boundBytes) > roomBytes && total((charge) => charge.recount()) > roomBytes
  }

  /** Forgets an exited container's charge if it has no files left. */
  release(charge: TmpfsCharge): void {
    if (charge.recount() === 0) this.#charges.delete(charge)
  }
}
