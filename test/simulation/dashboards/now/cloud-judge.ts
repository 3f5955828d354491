import { noCloudFaults } from '../../../../main/control-plane/cloud/cloud-api.ts'
import { cloudCalls } from '../../../../preload/contract/topics/cloud.ts'
import { callFigures, operationFigures } from '../../../../renderer/dashboards/cloud/call-figures.ts'
import { countedMs } from '../../../../renderer/dashboards/now/counts.ts'
import { between, place, shownTrend, witness } from './manager-witness.ts'
import type { NowJudge } from './reading.ts'

const collections = { service: 'load-balancers', node: 'instances', route: 'routes' } as const
const nouns = { 'load-balancers': 'LoadBalancer', instances: 'Instance', routes: 'Route' }

/** Calls are counted from the provider's answers that crossed the network. */
export const judge: NowJudge = {
  setup: ['kubectl create service loadbalancer front --tcp=80'],
  start(lab) {
    const seen = witness(lab, 'cloud-controller-manager', 'Successfully acquired lease')
    let readings = 0
    return ({ from, to, tally, check }) => {
      // The provider fails half of its calls for a while.
      if (++readings <= 2)
        lab.cluster.fault({ type: 'cloudTrouble', trouble: { ...noCloudFaults, errorRate: readings === 1 ? 0.5 : 0 } })

      const all = seen.answers().flatMap(({ request: { method, path }, status, time }) => {
        const collection = /^\/v1\/([^/]+)/.exec(path)?.[1]
        if (!collection) return []
        const noun = nouns[collection]
        const operation = { GET: `Describe${noun}s`, PUT: `Put${noun}`, DELETE: `Delete${noun}` }[method]
        return { time, collection, operation, hasFailed: status >= 400 && status !== 404 }
      })
      const view = tally(cloudCalls, { place })
      check('time counted', countedMs(view), seen.ranMs(from, to))
      check('trend', shownTrend(view), seen.trend(view, all))
      const calls = between(all, from, to)
      for (const [kind, collection] of Object.entries(collections)) {
        const shown = callFigures(view.rows, kind)
        const own = calls.filter((each) => each.collection === collection)
        check(`calls for ${kind}`, shown.all.count, own.length)
        check(`failed calls for ${kind}`, shown.failed.count, own.filter(({ hasFailed }) => hasFailed).length)
      }
      const operations = operationFigures(view.rows)
      check('operations', new Set(operations.map(({ key }) => key)), new Set(calls.map(({ operation }) => operation)))
      for (const { key, count } of operations)
        check(`calls of ${key}`, count, calls.filter(({ operation }) => operation === key).length)
    }
  },
}
