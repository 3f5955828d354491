import type { DownloadRefusal } from '../../../../kernel/downloads.ts'
import type { ImagePullFailure } from '../../../../../preload/contract/object-failure.ts'

const usualReasons = { missing: 'denied', unreachable: 'unreachable', unavailable: 'other', invalid: 'other' } as const

/** Why a pull from a real registry failed. The message is containerd's. */
export class PullFailure extends Error {
  /** `missing`: the registry has no such image for an anonymous client. `unreachable`: there was no response. */
  readonly kind: 'missing' | 'unreachable' | 'unavailable' | 'invalid'
  /** gRPC status name. */
  readonly code: string
  /** Whether the name had been resolved to a manifest. */
  readonly resolved: boolean
  /** Whether another attempt at the same digest could succeed. */
  readonly transient: boolean
  readonly refusal: DownloadRefusal | undefined
  readonly reason: ImagePullFailure['reason']

  constructor(
    kind: PullFailure['kind'],
    message: string,
    more: Partial<Pick<PullFailure, 'code' | 'resolved' | 'transient' | 'refusal' | 'reason'>> = {},
  ) {
    super(message)
    this.kind = kind
    this.code = more.code ?? 'Unknown'
    this.resolved = more.resolved ?? kind === 'invalid'
    this.transient = more.transient ?? kind !== 'invalid'
    this.refusal = more.refusal
    this.reason = more.reason ?? usualReasons[kind]
  }
}
