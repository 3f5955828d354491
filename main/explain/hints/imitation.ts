/** The hint about what a simulated program ignores. A container starts after its command has ended, so it has no rule. */
import type { Hint } from '../../../preload/contract/hints.ts'
import { assumptionText } from '../../api/machinery/assumption.ts'
import type { Assumed } from '../../node/runtime/placeholder-assumptions.ts'
import { joined, prose } from '../../text/marked-text.ts'
import { isInfrastructure } from '../application/system.ts'
import { createdAt, runsPlaceholder } from '../diagnosis/placeholders.ts'
import { maskOf } from '../diagnosis/secret-masking.ts'
import type { Snapshot } from '../diagnosis/snapshot.ts'
import { workloadOf } from '../diagnosis/suspects.ts'
import { code, plain } from './base/advice.ts'

/** Words the hint for `noted`, which is what the runtimes have recorded since the last command line started. */
export function imitationHint(noted: readonly Assumed['record'][], snapshot: Snapshot): Omit<Hint, 'id'> | undefined {
  const all = snapshot.sources.lab()?.assumptions ?? []
  const found = noted.flatMap((record) => {
    const { container, image, detail } = record
    const pods = all
      .filter((each) => each.container === container && each.image === image && each.detail === detail)
      .flatMap(({ object }) => snapshot.get('Pod', object.name, object.namespace) ?? [])
    const pod = pods.toSorted((a, b) => createdAt(a) - createdAt(b)).at(-1)
    // A placeholder's story already points to Assumed.
    const isInStory = pod && record.kind === 'tag' && runsPlaceholder(pod, snapshot)
    return pod && !isInStory && !isInfrastructure(pod) ? { record, pod } : []
  })
  const first = found.find(({ record }) => record.kind === 'not-simulated') ?? found[0]
  if (!first) return undefined
  const { kind, metadata } = workloadOf(first.pod, snapshot)
  const { instead, ...assumption } = first.record
  const shown = (text: string): string => plain(maskOf(snapshot)(text))
  const sentences = [
    prose`In ${kind} ${code(metadata.name)}, ${shown(assumptionText(assumption))}.`,
    ...(instead ? [`Instead, ${shown(instead)}.`] : []),
    `You can find this${found.length > 1 ? ` and ${found.length - 1} more` : ''} in Problems, under Assumed.`,
  ]
  return { machine: first.pod.spec?.nodeName ?? '', topic: 'effect', text: joined(sentences, ' ') }
}
