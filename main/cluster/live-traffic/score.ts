import type { TrafficScore } from '../../../preload/contract/traffic.ts'
import type { HttpResponse } from '../../kernel/http.ts'
import { parseReference, repositoryOf } from '../../node/runtime/images/reference.ts'
import type { Backend } from './backends.ts'

/**
 * What an incident's clients require in addition to a 2xx status, so that a substitute server does not count as the
 * application.
 */
export interface Expectation {
  /** The image of the responding pod's first container, with any tag. */
  readonly image?: string
  /** Text that the response must contain. */
  readonly body?: string
}

export interface Scoring {
  /** Seconds without a lost request after which a repair holds. */
  readonly hold: number
  readonly expect: Expectation
}

/** Counts an incident's requests until its repair holds. */
export class Score {
  readonly #hold: number
  #cleanSince: number
  #requests = 0
  #lost = 0
  #lostAfter = 0
  #final = false

  constructor(hold: number, startedAt: number) {
    this.#hold = hold
    this.#cleanSince = startedAt
  }

  get final(): boolean {
    return this.#final
  }

  add(now: number, lost: boolean): void {
    if (this.#final) return void (this.#lostAfter += Number(lost))
    this.#requests++
    if (!lost) return
    this.#lost++
    this.#cleanSince = now
  }

  /** Makes the score final if the repair holds. */
  settle(now: number): void {
    this.#final = this.view(now).cleanSeconds === this.#hold
  }

  view(now: number): TrafficScore {
    const clean = this.#final ? Infinity : Math.floor((now - this.#cleanSince) / 1000)
    return {
      lost: this.#lost,
      requests: this.#requests,
      cleanSeconds: Math.min(clean, this.#hold),
      final: this.#final,
      lostAfter: this.#lostAfter,
    }
  }
}

/** Describes how a non-error response differs from the expectation. Returns undefined if it matches. */
export function mismatch({ image, body }: Expectation, response: HttpResponse, pod?: Backend): string | undefined {
  if (response.status >= 300) return `answered with status ${response.status}`
  if (image !== undefined && (!pod || repository(pod.image) !== repository(image))) return `does not run ${image}`
  const text = response.body instanceof Uint8Array ? new TextDecoder().decode(response.body) : undefined
  if (body !== undefined && !(text ?? JSON.stringify(response.body ?? '')).includes(body))
    return `answered without ${JSON.stringify(body)}`
  return undefined
}

function repository(image: string): string {
  const reference = parseReference(image)
  return reference ? repositoryOf(reference) : image
}
