/** Holds what a story says of live traffic against the time at which each request was sent. */
import type { Cluster } from '../../../main/cluster/cluster.ts'

interface SentRequest {
  readonly run: number
  readonly sentAt: number
  readonly failed: boolean
}

/** A time of sending is worked out from a latency, and so is not exact to the last digit. */
const roundingMs = 0.01

/** Every request of live traffic that has ended. What the runs keep for stories is not involved. */
export class RequestHistory {
  readonly #requests: SentRequest[] = []

  constructor({ load }: Cluster) {
    load.outcomeListeners.add((run, { failure }, sentAt) => this.#requests.push({ run, sentAt, failed: !!failure }))
  }

  /** Lists the requests that a run sent in [from, until), oldest first. */
  sentIn(id: number, from: number, until: number): SentRequest[] {
    return this.#requests
      .filter(({ run, sentAt }) => run === id && sentAt >= from - roundingMs && sentAt < until - roundingMs)
      .sort((a, b) => a.sentAt - b.sentAt)
  }
}

/** Returns why a state of a row of requests is false, or ''. `isWhole` says that the state begins inside the picture. */
export function faultOfRequests(text: string, sent: readonly SentRequest[], isWhole: boolean): string {
  const failed = sent.filter((each) => each.failed).length
  const truth = `${failed} of the ${sent.length} that were sent then failed`
  if (text === 'all succeed') return failed === 0 ? '' : truth
  // Those that have no answer have not ended, and so are not listed.
  if (text === 'no answer yet') return ''
  if (isWhole && sent[0]?.failed === false) return 'the first that was sent then succeeded'
  const [, claimed, total = claimed] = /^(\d+)(?: of (\d+))? fails?$/.exec(text) ?? []
  if (claimed) return failed === Number(claimed) && sent.length === Number(total) ? '' : truth
  if (text === 'they fail') return failed >= 0.9 * sent.length ? '' : truth
  if (text === 'some fail') return failed > 0 || !isWhole ? '' : truth
  return 'the judge does not know these words'
}
