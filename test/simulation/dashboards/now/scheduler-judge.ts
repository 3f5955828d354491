import { podPlacements, schedulingAttempts } from '../../../../preload/contract/topics/scheduler.ts'
import { countedMs } from '../../../../renderer/dashboards/now/counts.ts'
import { placementFigures, takenText } from '../../../../renderer/dashboards/scheduler/placement-figures.ts'
import { between, place, shownTrend, witness } from './manager-witness.ts'
import type { NowJudge } from './reading.ts'

const name = 'kube-scheduler'

/**
 * Placements are the bindings whose answers crossed the network, and failed attempts are lines of the log. A pod's time
 * runs from the queueing that the record of its first attempt gives.
 */
export const judge: NowJudge = {
  setup: [`kubectl run nowhere --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"none"}}}'`],
  start(lab) {
    const seen = witness(lab, name)
    const firstAttempts: { uid: string; time: number; queuedAt: number }[] = []
    lab.cluster.kernel.trace.on('component-record', (_, record) => {
      if (record.kind !== 'decision') return
      const { uid, time, attempt, waitedMs } = record.facts()
      if (attempt === 1) firstAttempts.push({ uid, time, queuedAt: time - waitedMs })
    })

    return ({ from, to, tally, check }) => {
      const bindings = seen.answers().flatMap(({ request, status, time, sentAt }) => {
        if (!request.path.endsWith('/binding') || status >= 400) return []
        const { metadata, target } = request.body
        const { queuedAt } = firstAttempts.findLast((each) => each.uid === metadata.uid && each.time <= sentAt)!
        return {
          time,
          pod: `${metadata.namespace}/${metadata.name}`,
          node: target.name,
          seconds: (time - queuedAt) / 1_000,
        }
      })
      const [view, attempts] = [tally(podPlacements, { place }), tally(schedulingAttempts, { place })]
      check('time counted', [countedMs(view), countedMs(attempts)], [seen.ranMs(from, to), seen.ranMs(from, to)])
      check('trend', shownTrend(view), seen.trend(view, bindings))

      const { placed, meanSeconds, byNode, failed } = placementFigures(view.rows, attempts.rows)
      const bound = between(bindings, from, to)
      check('placed pods', placed.count, bound.length)
      const total = bound.reduce((sum, { seconds }) => sum + seconds, 0)
      check('mean time', takenText(meanSeconds ?? 0), takenText(total / (bound.length || 1)))
      for (const node of new Set([...byNode!.keys(), ...bound.map((each) => each.node)]))
        check(`placed on ${node}`, byNode!.get(node)?.count, bound.filter((each) => each.node === node).length)
      const failures = between(seen.lines, from, to).filter(({ text }) =>
        /^"(Unable to schedule|Error scheduling) pod/.test(text),
      )
      check('failed attempts', failed.count, failures.length)

      const process = seen.process()
      if (!process) return
      const lineOf = ({ pod, node, seconds }) => `${pod} ${node} ${takenText(seconds)}`
      const since = between(bindings, process.startedAt, lab.cluster.kernel.now())
      check('last placements', process.view('placements')!.map(lineOf), since.slice(-30).reverse().map(lineOf))
    }
  },
}
