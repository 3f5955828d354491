import type { BranchRefusal } from '../../../preload/contract/moment.ts'
import { LabUsageError } from './usage-error.ts'

/** Why a lab cannot be branched at a moment. */
export class BranchError extends LabUsageError {
  readonly reason: BranchRefusal
  /** The name of the original's checkpoint that is nearest to the moment. */
  readonly checkpoint: string | undefined

  constructor(reason: BranchRefusal, message: string, checkpoint?: string) {
    super(message)
    this.reason = reason
    this.checkpoint = checkpoint
  }
}
