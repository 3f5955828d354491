import { proseList } from '../../../api/machinery/prose-list.ts'
import type { NodeInfo } from '../framework/node-info.ts'
import { maxNodeScore, type Plugin } from '../framework/plugin.ts'
import { amountOf, isScalar } from '../framework/resources.ts'
import { skip } from '../framework/status.ts'
import type { PodInfo } from '../framework/pod-info.ts'
import { resourceText } from './contrast.ts'

const defaultResources = [{ name: 'cpu' }, { name: 'memory' }]

/**
 * Prefers nodes where the pod balances CPU and memory utilization: 75 for no change, towards 100 for an improvement and
 * towards 50 for the opposite. Skips pods that request neither.
 */
export function nodeResourcesBalancedAllocation(
  resources: readonly { readonly name: string }[] = defaultResources,
): Plugin {
  const balanced = resources.map(({ name }) => name)
  /** How much more even the pod makes the node's requested fractions. */
  function gain(pod: PodInfo, node: NodeInfo): number {
    const before: number[] = []
    const after: number[] = []
    for (const name of balanced) {
      const allocatable = amountOf(node.allocatable, name)
      const asked = amountOf(pod.requests, name)
      if (allocatable === 0 || (asked === 0 && isScalar(name))) continue
      const used = amountOf(node.requested, name)
      before.push(Math.min(1, used / allocatable))
      after.push(Math.min(1, (used + asked) / allocatable))
    }
    return evenness(after) - evenness(before)
  }
  return {
    name: 'NodeResourcesBalancedAllocation',
    nodeLocal: true,
    preScore: (_, pod) => (balanced.every((name) => amountOf(pod.requests, name) === 0) ? skip : undefined),
    score: (_, pod, node) => maxNodeScore / 2 + Math.trunc((maxNodeScore / 2 + gain(pod, node)) / 2),
    contrast(_, pod, better, worse) {
      const change = (node: NodeInfo): string => {
        const points = gain(pod, node)
        return points === 0 ? 'no change' : `a ${Math.abs(points)}% ${points > 0 ? 'gain' : 'loss'}`
      }
      const what = `in ${proseList(balanced.map(resourceText))} balance from this pod`
      return { better: `${change(better)} ${what}`, worse: `${change(worse)} ${what}`, worseBrief: change(worse) }
    },
  }
}

/** 100 × (1 − the standard deviation of the used fractions). */
function evenness(fractions: readonly number[]): number {
  return Math.trunc((1 - deviation(fractions)) * maxNodeScore)
}

function deviation(fractions: readonly number[]): number {
  if (fractions.length < 2) return 0
  if (fractions.length === 2) return Math.abs((fractions[0]! - fractions[1]!) / 2)
  const mean = fractions.reduce((sum, fraction) => sum + fraction, 0) / fractions.length
  return Math.sqrt(fractions.reduce((sum, fraction) => sum + (fraction - mean) ** 2, 0) / fractions.length)
}
