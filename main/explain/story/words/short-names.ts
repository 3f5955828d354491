import { capitalized } from '../../../../preload/contract/letter-case.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { kindOfKey, nameOfKey } from '../../../api/machinery/component-record.ts'
import { isOf } from '../acts/event.ts'
import type { StoryOutcome } from '../outcome/story-outcome.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'

/** A template hash between a workload's name and a pod's own suffix. */
const generatedName = /\b([a-z\d][a-z\d.-]*?)-[a-z\d]{5,10}-([a-z\d]{5})\b/g

/** The two ReplicaSets of a rollout differ only in a hash, so they are known by their age. */
function agesOf({ events, familyOf }: StoryOutcome): [name: Prose, age: Prose][] {
  const revisionsOf = (type: 'created' | 'scaled'): ObjectKey[] =>
    events.filter(isOf(type)).flatMap(({ write, stage }) => (stage === 'scale' ? write!.object : []))
  const [created] = revisionsOf('created')
  const [old, ...others] = new Set(revisionsOf('scaled').filter((each) => each !== created))
  if (!created || !old || others.length > 0 || revisionsOf('created').length > 1 || familyOf(old) !== familyOf(created))
    return []
  const kind = kindOfKey(created)
  return [
    [prose`creates ${kind} ${code(nameOfKey(created))}`, `creates a new ${kind}`],
    [prose`${kind} ${code(nameOfKey(created))}`, `the new ${kind}`],
    [prose`${kind} ${code(nameOfKey(old))}`, `the old ${kind}`],
  ]
}

/** Shortens a story's generated names wherever a text has them: `web-…-hvg8x`. Its steps keep them whole. */
export function nameShortener(pods: readonly ObjectKey[], outcome: StoryOutcome): (text: Prose) => string {
  const byName = new Map(pods.map((pod) => [nameOfKey(pod), pod]))
  const ages = agesOf(outcome)
  return (text) =>
    ages
      .reduce(
        (all, [name, age]) =>
          all.replace(new RegExp(prose`(?<=^|\\. )${name}`, 'g'), capitalized(age)).replaceAll(name, age),
        text,
      )
      .replaceAll('taint `node.kubernetes.io/', 'taint `')
      .replace(generatedName, (name, stem: string, suffix: string) => {
        const pod = byName.get(name)
        return pod && nameOfKey(outcome.familyOf(pod)) === stem ? `${stem}-…-${suffix}` : name
      })
}
