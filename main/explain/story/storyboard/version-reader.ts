import type { ObjectReference } from '../../objects/object.ts'
import type { Version } from './states.ts'

export interface Period {
  readonly from: number
  readonly until: number
}

/** Reads objects' past versions. */
export interface VersionReader {
  /** The earliest instant whose versions are known. */
  since(): number
  /** With the version that held when the period began. Of many, it reads a sample that has those of the `wanted` times. */
  read(reference: ObjectReference, period: Period, wanted?: readonly number[]): Version[]
  /** When the version that a write of this etcd revision made was stored. Undefined if it is not known. */
  timeOf(reference: ObjectReference, revision: number): number | undefined
  /** Each `namespace/name` of the reference's kind that begins with `prefix`, at either end of the period. */
  keys(reference: ObjectReference, prefix: string, period: Period): string[]
}
