import type { Node, Pod, Taint } from '../../../api/generated/types.ts'
import { schedulingEffects, taintText, toleratesTaint, untoleratedTaint } from '../../../api/machinery/taints.ts'
import type { Plugin } from '../framework/plugin.ts'
import { unresolvable } from '../framework/status.ts'
import { normalizeByLargest } from './normalize.ts'
import { onlyIn } from './contrast.ts'

const untolerated = unresolvable('node(s) had untolerated taint(s)')

/**
 * Filters out nodes with an untolerated NoSchedule or NoExecute taint, and prefers those with fewer untolerated
 * PreferNoSchedule taints. Since 1.34 the message omits the taint's key and value.
 */
export const taintToleration: Plugin = {
  name: 'TaintToleration',
  nodeLocal: true,
  interests: [
    {
      events: ['NodeAdd', 'NodeTaintChange'],
      hint: ({ pod }, event) => {
        const stays = (node: Node): boolean =>
          untoleratedTaint(node.spec?.taints, pod.spec?.tolerations, schedulingEffects) === undefined
        return stays(event.next as Node) && !(event.old && stays(event.old as Node)) ? 'queue' : 'skip'
      },
    },
    {
      events: ['PodTolerationChange'],
      hint: (pod, event) => (event.next?.metadata.uid === pod.uid ? 'queue' : 'skip'),
    },
  ],
  filter: (_, { pod }, { node }) =>
    untoleratedTaint(node.spec?.taints, pod.spec?.tolerations, schedulingEffects) ? untolerated : undefined,
  score: (_, { pod }, { node }) => discouragingTaints(pod, node).length,
  normalize: (_, __, scores) => normalizeByLargest(scores, true),
  contrast(_, { pod }, better, worse) {
    const taintsOf = (node: Node): string[] => discouragingTaints(pod, node).map(taintText)
    const taints = onlyIn(taintsOf(worse.node), taintsOf(better.node))
    return {
      better: `${taintsOf(better.node).length > 0 ? 'fewer' : 'no'} untolerated taints`,
      worse: `the taint ${taints}`,
    }
  },
}

function discouragingTaints({ spec }: Pod, node: Node): Taint[] {
  return (node.spec?.taints ?? []).filter(
    (taint) => taint.effect === 'PreferNoSchedule' && !spec?.tolerations?.some((each) => toleratesTaint(each, taint)),
  )
}
