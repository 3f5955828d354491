/** What keeps a pod from the nodes that it asks for: labels that none has, a cordon or a taint. */
import type { Suspect } from '../../../../preload/contract/finding.ts'
import type { Taint } from '../../../api/generated/types.ts'
import { nearestName } from '../../../api/machinery/nearest-name.ts'
import { barringTaints, cordonTaint, isCordonedFor, nearToleration } from '../../../api/machinery/node-fit.ts'
import { matchesNodeSelector } from '../../../api/machinery/node-selector.ts'
import { nodeMisses } from '../../../api/machinery/selector-misses.ts'
import { taintText } from '../../../api/machinery/taints.ts'
import type { FieldPath } from '../../objects/field-path.ts'
import { buildCommand } from '../../../text/build-command.ts'
import { counted } from '../../../text/number.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { code, listStep, type NextStep } from '../diagnosis.ts'
import { nodeChoice } from '../judges/pending.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { fieldOf, podField } from '../suspects.ts'
import { alternativesText, correctTypoText, fixStep, suggestionText } from './advice.ts'

type Pod = Stored<'Pod'>
type Node = Stored<'Node'>

export interface Obstacle {
  /** A clause that completes "No node fits the pod, because". */
  readonly why: Prose
  /** Further sentences, each after a space. */
  readonly more?: Prose | undefined
  readonly suspects?: readonly Suspect[] | undefined
  readonly next: NextStep
  /** A node whose own problem is the likely cause. */
  readonly node?: Node | undefined
}

const nodeLabels = listStep('nodes', '', "Compare the pod's selector or affinity with the nodes' labels", {
  '--show-labels': true,
})
const requiredTerms = ['spec', 'affinity', 'nodeAffinity', 'requiredDuringSchedulingIgnoredDuringExecution']

export function labelKeysOf(nodes: readonly Node[]): Set<string> {
  return new Set(nodes.flatMap(({ metadata }) => Object.keys(metadata.labels ?? {})))
}

/** Explains why the pod's selector and affinity allow no node. */
function unmatchedLabel(pod: Pod, snapshot: Snapshot): Obstacle {
  const nodes = snapshot.list('Node')
  const opening = 'its node selector or affinity'
  const unmet = (key: string, wanted: string | undefined, keyPath: FieldPath, valuePath: FieldPath): Obstacle => {
    const values = [...new Set(nodes.flatMap(({ metadata }) => metadata.labels?.[key] ?? []))]
    const [word, names] = values.length > 0 ? [wanted ?? '', values] : [key, [...labelKeysOf(nodes)]]
    const hint = values.length > 0 ? alternativesText(word, names, 'value') : suggestionText(word, names)
    const suspect = podField(pod, values.length > 0 ? valuePath : keyPath, snapshot)
    const near = nearestName(word, names)
    return {
      why: prose`${opening} requires the label ${code(wanted === undefined ? key : `${key}=${wanted}`)}, which no node has`,
      more: hint,
      suspects: [suspect],
      next: near ? fixStep(suspect, correctTypoText(word, near), pod, snapshot) : nodeLabels,
    }
  }
  const misses = nodes.map((node) => nodeMisses(pod.spec, node))
  const label = misses[0]?.selector.find(({ key }) =>
    misses.every(({ selector }) => selector.some((each) => each.key === key)),
  )
  if (label) {
    const path = ['spec', 'nodeSelector', label.key]
    return unmet(label.key, pod.spec?.nodeSelector?.[label.key], path, path)
  }
  const required = pod.spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
  const isUnmet = required && !nodes.some((node) => matchesNodeSelector(required, node))
  const expressions = isUnmet ? (required.nodeSelectorTerms[0]?.matchExpressions ?? []) : []
  for (const [index, expression] of expressions.entries()) {
    const { key, operator, values } = expression
    const isMissed = misses.every(({ terms }) => terms[0]?.some(({ requirement }) => requirement === expression))
    if (!isMissed || (operator !== 'In' && operator !== 'Exists')) continue
    const path = [...requiredTerms, 'nodeSelectorTerms', 0, 'matchExpressions', index]
    return unmet(key, values?.[0], [...path, 'key'], [...path, 'values', 0])
  }
  const suspect = podField(pod, required ? requiredTerms : 'spec.nodeSelector', snapshot)
  return { why: `no single node meets every requirement of ${opening}`, suspects: [suspect], next: nodeLabels }
}

/** Explains how a filter of `objectFilters` keeps the pod off `node`. Returns undefined if it no longer does. */
export function barrierOf(pod: Pod, node: Node, filter: string, snapshot: Snapshot): Obstacle | undefined {
  const { open, barred } = nodeChoice(pod, snapshot.list('Node'))
  const selected = barred.filter(({ failures }) => failures.every(({ plugin }) => plugin !== 'NodeAffinity'))
  if (filter === 'NodeAffinity') return open.length + selected.length === 0 ? unmatchedLabel(pod, snapshot) : undefined
  const taintsOf = (each: Node | undefined): Taint[] => {
    if (!each || filter !== 'NodeUnschedulable') return each ? barringTaints(pod, each) : []
    return isCordonedFor(pod, each) ? [cordonTaint] : []
  }
  const taint = taintsOf(node).find((each) => nearToleration(pod, each)) ?? taintsOf(node)[0]
  if (!taint) return undefined
  const others = selected
    .filter((each) => each.node !== node.metadata.name && each.failures[0]?.plugin === filter)
    .filter((each) => each.failures.every(({ details }) => details?.[0] !== 'control-plane'))
    .filter((each) => taintsOf(snapshot.get('Node', each.node)).some(({ key }) => key === taint.key)).length
  const named = prose`node ${code(node.metadata.name)}${others > 0 ? ` and ${counted(others, 'other node')}` : ''}`
  if (taint.key === cordonTaint.key)
    return {
      why: prose`${named} ${others > 0 ? 'are' : 'is'} cordoned`,
      more: ' A cordoned node accepts no new pods.',
      suspects: [fieldOf(node, 'spec.unschedulable')],
      next: {
        type: 'repair',
        purpose: 'Uncordon the node, so that it accepts pods again',
        command: buildCommand('kubectl uncordon', [node.metadata.name]),
      },
    }
  const text = taintText(taint)
  const why = prose`it does not tolerate the taint ${code(text)} on ${named}`
  const onNode = fieldOf(node, ['spec', 'taints', node.spec?.taints?.indexOf(taint) ?? 0], text)
  if (taint.key.startsWith('node.kubernetes.io/')) {
    const command = buildCommand('kubectl describe node', [node.metadata.name])
    return { why, node, next: { purpose: 'See which node condition caused the taint', command } }
  }
  const near = nearToleration(pod, taint)
  const suspect = podField(pod, ['spec', 'tolerations', ...(near ? [near.index, near.field] : [])], snapshot)
  return {
    why,
    more:
      near &&
      suspect.value &&
      prose` The pod's toleration does not match, because its ${near.field} is ${code(suspect.value)}.`,
    suspects: [near ? suspect : { ...suspect, value: undefined }, onNode],
    next: fixStep(suspect, prose`Give the pod a toleration for ${code(text)}`, pod, snapshot),
  }
}
