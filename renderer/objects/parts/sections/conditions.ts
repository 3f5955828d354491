import type { DeploymentCondition } from '../../../../main/api/generated/types.ts'
import type { HealthMark } from '../../../../main/api/kinds/kind.ts'
import { conditionsOf } from '../../../../main/explain/objects/health.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { table, type Section } from '../section.ts'
import { age, inline, lines, words, type Value } from '../value.ts'

export type AnyCondition = Partial<DeploymentCondition>

/** Negative conditions, such as MemoryPressure, are healthy when False. */
const negative =
  /Pressure|Unavailable|Failure|Failed|Denied|Limited|Conflicted|Remaining|Degraded|Stalled|Dangling|DisruptionTarget|Suspended/

function markOf({ type = '', status }: AnyCondition): HealthMark {
  if (status === 'Unknown') return 'unknown'
  return status === (negative.test(type) ? 'False' : 'True') ? 'completed' : 'pending'
}

export function conditionValue(each: AnyCondition): Value {
  const { type, status, reason, message, lastTransitionTime, lastUpdateTime } = each
  const updated =
    lastUpdateTime && lastUpdateTime !== lastTransitionTime
      ? inline(words('· updated'), age(lastUpdateTime))
      : undefined
  return lines([
    inline(words(`${type}: ${status}`, markOf(each)), age(lastTransitionTime), updated),
    words([reason, message].filter(Boolean).join(': ')),
  ])
}

export const conditionSection = (object: ApiObject): Section =>
  table('Conditions', conditionsOf(object), { Condition: ['', conditionValue] }, { headless: true })
