/** The heading of a settled story that ends with a finding. It names the effect, and the reason below it names the cause. */
import { componentDeclarations } from '../../../../../preload/contract/components.ts'
import { capitalized } from '../../../../../preload/contract/letter-case.ts'
import { kindOfKey } from '../../../../api/machinery/component-record.ts'
import { prose, type Prose } from '../../../../text/marked-text.ts'
import { gone } from '../../../observer/history/standing.ts'
import { objectsText } from '../../acts/phrases.ts'
import type { Finding } from '../../outcome/findings.ts'
import { firstResult, isOneOf, type StoryRule } from '../../outcome/rule.ts'
import type { StoryOutcome } from '../../outcome/story-outcome.ts'
import { joinedClauses } from './heading.ts'

interface Problem {
  readonly kind: string
  /** The object with its kind. */
  readonly name: Prose
  readonly code: Finding['diagnosis']['code']
  readonly hasEnded: boolean
}

const cannot = (hasEnded: boolean): string => (hasEnded ? 'could not' : 'cannot')

function unreachableService({ kind, name, code, hasEnded }: Problem): Prose | undefined {
  const failsRequests = isOneOf(code, 'no-endpoints', 'no-matching-pods', 'scaled-to-zero', 'wrong-port')
  return kind === 'Service' && failsRequests ? prose`clients ${cannot(hasEnded)} reach ${name}` : undefined
}

function brokenRoute({ kind, name, hasEnded }: Problem): Prose | undefined {
  return isOneOf(kind, 'Ingress', 'HTTPRoute', 'GRPCRoute')
    ? prose`${name} ${cannot(hasEnded)} route all of its requests`
    : undefined
}

function blockingWebhook({ kind, name, hasEnded }: Problem): Prose | undefined {
  return kind.endsWith('WebhookConfiguration')
    ? prose`${name} ${hasEnded ? 'rejected' : 'rejects'} API requests`
    : undefined
}

function endedPod({ kind, name, code }: Problem): Prose | undefined {
  return kind === 'Pod' && code === 'ended-by-kubelet' ? prose`${name} was stopped by the kubelet` : undefined
}

function failedLookup({ name, code, hasEnded }: Problem): Prose | undefined {
  return code === 'unknown-host' ? prose`${name} ${cannot(hasEnded)} resolve a DNS name` : undefined
}

function otherError({ name, hasEnded }: Problem): Prose {
  return prose`${name} ${hasEnded ? 'was' : 'is'} not working correctly`
}

export const problemRules: readonly StoryRule<Problem, Prose>[] = [
  unreachableService,
  brokenRoute,
  blockingWebhook,
  endedPod,
  failedLookup,
  otherError,
]

function componentHeading({ diagnosis, hasEnded }: Finding, { results }: StoryOutcome): string {
  const name = componentDeclarations[diagnosis.instance!.component].process
  if (results.some(({ standing }) => standing === gone)) return `${name} ${hasEnded ? 'was' : 'has'} stopped`
  if (diagnosis.warning) return `There is a warning about ${name}`
  return `${name} ${hasEnded ? 'was' : 'is'} not working`
}

function warningHeading(name: Prose, achieved: Prose | undefined): Prose {
  if (!achieved) return prose`There is a warning about ${name}`
  return prose`${achieved} (with a warning)`
}

/** `achieved` is the heading that the story would have without the finding. */
export function problemHeading(finding: Finding, achieved: Prose | undefined, outcome: StoryOutcome): Prose {
  const { object, diagnosis, hasEnded } = finding
  if (!object) return componentHeading(finding, outcome)
  const family = outcome.familyOf(object)
  const name = objectsText([family])
  if (diagnosis.warning) return warningHeading(name, achieved)
  const effect = firstResult(problemRules, {
    kind: kindOfKey(family),
    name,
    code: diagnosis.code,
    hasEnded: !!hasEnded,
  })!
  // It is no surprise that something stops working after a deletion, or without replicas.
  const isExpected =
    diagnosis.code === 'scaled-to-zero' || outcome.edits.some(({ effect }) => effect.type === 'deleted')
  return joinedClauses(achieved, isExpected ? 'and' : 'but', effect) ?? capitalized(effect)
}
