import type { CheckResult, IncidentState } from '../../../../preload/contract/lessons.ts'
import type { TrafficScore } from '../../../../preload/contract/traffic.ts'
import type { ScoreTraffic } from '../../../cluster/live-traffic/inputs.ts'
import type { Lesson, StepTraffic } from '../format/lesson.ts'

/** Undefined for other lessons. */
export function incidentState(
  { steps }: Lesson,
  outcome: Pick<IncidentState, 'score' | 'unscored'>,
): IncidentState | undefined {
  const traffic = steps[0]?.traffic
  return traffic && { rate: traffic.request.rate, hold: traffic.hold, reference: traffic.reference, ...outcome }
}

/** Resolves to an error if the traffic cannot start. */
export async function startTraffic(
  send: ScoreTraffic,
  command: Parameters<ScoreTraffic>[0],
): Promise<string | undefined> {
  try {
    await send(command)
    return undefined
  } catch (error) {
    return `the traffic did not start: ${(error as Error).message}`
  }
}

function lossOf(score: TrafficScore | undefined): string {
  if (!score) return 'The traffic has not started.'
  if (score.cleanSeconds >= 2) return `None has been lost for ${Math.floor(score.cleanSeconds)} seconds so far.`
  return score.lost > 0 ? 'Requests are being lost.' : 'The traffic has just started.'
}

/** A step under scored traffic. It passes when its check does and the repair holds, and then stays passed. */
export class Incident {
  readonly #traffic: StepTraffic
  readonly #send: ScoreTraffic
  #passed: CheckResult | undefined

  constructor(traffic: StepTraffic, send: ScoreTraffic) {
    this.#traffic = traffic
    this.#send = send
  }

  /** Call after the setup scripts. Resolves to an error if the traffic cannot start. */
  start(): Promise<string | undefined> {
    const { request, hold, expect } = this.#traffic
    return startTraffic(this.#send, { type: 'start', request, scoring: { hold, expect } })
  }

  /** Undefined if the traffic did not start. */
  score(): Promise<TrafficScore | undefined> {
    return this.#send({ type: 'read' })
  }

  /** Adds the state of the traffic to the result of the step's script. */
  async verify(runScript: () => Promise<CheckResult>): Promise<CheckResult> {
    if (this.#passed) return this.#passed
    const { passed, checks, ...rest } = await runScript()
    const score = await this.#send({ type: passed ? 'settle' : 'read' })
    const { hold } = this.#traffic
    const holds = score?.cleanSeconds === hold
    const line = {
      passed: holds,
      text: `No request is lost for ${hold} seconds`,
      ...(!holds && { found: lossOf(score) }),
    }
    const result = { ...rest, passed: false, checks: [...checks, line] }
    if (!score?.final) return result
    return (this.#passed = { ...result, passed: true, score: { lost: score.lost, requests: score.requests } })
  }
}
