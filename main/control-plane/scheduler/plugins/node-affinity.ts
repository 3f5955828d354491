import type {
  Node,
  NodeAffinity,
  NodeSelectorTerm,
  Pod,
  PreferredSchedulingTerm,
} from '../../../api/generated/types.ts'
import {
  matchesNodeSelector,
  matchesNodeSelectorTerm,
  matchesRequiredNodeAffinity,
} from '../../../api/machinery/node-selector.ts'
import type { Plugin } from '../framework/plugin.ts'
import { skip, unresolvable } from '../framework/status.ts'
import { normalizeByLargest } from './normalize.ts'
import { onlyIn } from './contrast.ts'

/**
 * nodeSelector and node affinity: required terms filter, and preferred terms score by weight. `added` is the profile's
 * addedAffinity, applied to every pod.
 */
export function nodeAffinity(added?: NodeAffinity): Plugin {
  const demanded = added?.requiredDuringSchedulingIgnoredDuringExecution
  const preferred = (pod: Pod): readonly PreferredSchedulingTerm[] => [
    ...(pod.spec?.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []),
    ...(added?.preferredDuringSchedulingIgnoredDuringExecution ?? []),
  ]
  return {
    name: 'NodeAffinity',
    nodeLocal: true,
    interests: [
      {
        events: ['NodeAdd', 'NodeLabelChange'],
        hint({ pod }, { old, next }) {
          if (demanded && !matchesNodeSelector(demanded, next as Node)) return 'skip'
          return matchesRequiredNodeAffinity(pod, next as Node) &&
            !(old && matchesRequiredNodeAffinity(pod, old as Node))
            ? 'queue'
            : 'skip'
        },
      },
    ],
    preFilter(_, { pod }) {
      const required = pod.spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
      if (!required && !pod.spec?.nodeSelector && !demanded) return { status: skip }
      // If every term names nodes, as in DaemonSet pods, only those nodes are evaluated.
      const names = required?.nodeSelectorTerms.map(namesIn)
      if (!names || names.length === 0 || names.some((each) => each === undefined)) return undefined
      const nodeNames = new Set(names.flatMap((each) => [...each!]))
      return nodeNames.size === 0 ? { status: unresolvable('pod affinity terms conflict') } : { nodeNames }
    },
    filter(_, { pod }, { node }) {
      if (demanded && !matchesNodeSelector(demanded, node))
        return unresolvable("node(s) didn't match scheduler-enforced node affinity")
      return matchesRequiredNodeAffinity(pod, node)
        ? undefined
        : unresolvable("node(s) didn't match Pod's node affinity/selector")
    },
    preScore: (_, { pod }) => (preferred(pod).length > 0 ? undefined : skip),
    score(_, { pod }, { node }) {
      let sum = 0
      for (const { weight, preference } of preferred(pod)) {
        if (weight !== 0 && matchesNodeSelectorTerm(preference, node)) sum += weight
      }
      return sum
    },
    normalize: (_, __, scores) => normalizeByLargest(scores, false),
    contrast(_, { pod }, better, worse) {
      const met = (node: Node): string[] =>
        preferred(pod)
          .filter(({ preference }) => matchesNodeSelectorTerm(preference, node))
          .map(preferenceText)
      const decisive = onlyIn(met(better.node), met(worse.node))
      const lesser = onlyIn(met(worse.node), met(better.node))
      const ahead = `the preferred ${decisive}`
      if (lesser) return { better: ahead, worse: `only the less preferred ${lesser}` }
      return { better: ahead, worse: `no match for the preferred ${decisive}`, worseBrief: 'no such match' }
    },
  }
}

function preferenceText({ preference: { matchExpressions = [], matchFields = [] } }: PreferredSchedulingTerm): string {
  const texts = [...matchExpressions, ...matchFields].map(({ key, operator, values = [] }) => {
    if (operator === 'In' && values.length === 1) return `${key}=${values[0]}`
    return `“${key} ${operator}${values.length > 0 ? ` (${values.join(', ')})` : ''}”`
  })
  return texts.join(' with ')
}

/**
 * The nodes that a term selects with `metadata.name In [...]`, intersected across fields. Undefined if it names none.
 */
function namesIn(term: NodeSelectorTerm): ReadonlySet<string> | undefined {
  let names: ReadonlySet<string> | undefined
  for (const { key, operator, values = [] } of term.matchFields ?? []) {
    if (key !== 'metadata.name' || operator !== 'In') continue
    names = new Set(names ? values.filter((name) => names!.has(name)) : values)
  }
  return names
}
