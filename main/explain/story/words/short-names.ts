import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { nameOfKey } from '../../../api/machinery/component-record.ts'
import { mapNames, type Prose } from '../../../text/marked-text.ts'
import type { StoryOutcome } from '../outcome/story-outcome.ts'

/** A template hash between a workload's name and a pod's own suffix. */
const generatedName = /\b([a-z\d][a-z\d.-]*?)-[a-z\d]{5,10}-([a-z\d]{5})\b/g
/** Labels have this prefix too, and keep it. */
const taintPrefix =
  /^node\.kubernetes\.io\/(?=unreachable|not-ready|unschedulable|out-of-service|network-unavailable|\w+-pressure)/

/** Shortens a story's generated names wherever a text marks them: `web-…-hvg8x`. Its steps keep them whole. */
export function nameShortener(pods: readonly ObjectKey[], { familyOf }: StoryOutcome): (text: Prose) => Prose {
  const byName = new Map(pods.map((pod) => [nameOfKey(pod), pod]))
  const shortPod = (name: string, stem: string, suffix: string): string => {
    const pod = byName.get(name)
    return pod && nameOfKey(familyOf(pod)) === stem ? `${stem}-…-${suffix}` : name
  }
  return (text) => mapNames(text, (name) => name.replace(taintPrefix, '').replace(generatedName, shortPod))
}
