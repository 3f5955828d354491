import type { ReconcileRecord } from '../../../../main/api/client/reconcile-record.ts'
import { requestInfoOf } from '../../../../main/api/machinery/request-info/request-info.ts'
import { controllerReconciles, controllerWrites } from '../../../../preload/contract/topics/controllers.ts'
import {
  idleLoops,
  loopFigures,
  mainWriter,
  writeFigures,
} from '../../../../renderer/dashboards/controllers/loop-figures.ts'
import { countedMs } from '../../../../renderer/dashboards/now/counts.ts'
import { between, place, shownTrend, witness } from './manager-witness.ts'
import type { NowJudge } from './reading.ts'

const name = 'kube-controller-manager'
const done = { create: 'created', update: 'updated', patch: 'updated', delete: 'deleted', deletecollection: 'deleted' }

/** Reconciles are counted from the trace's spans, and writes from the answers that crossed the network. */
export const judge: NowJudge = {
  setup: [
    'kubectl create namespace capped',
    'kubectl -n capped create quota cap --hard=pods=0',
    'kubectl -n capped create deployment over --image=nginx',
  ],
  start(lab) {
    const seen = witness(lab, name, 'Successfully acquired lease')
    const { trace } = lab.cluster.kernel
    const controllerOf = new Map<number, string>()
    const reconciles: { time: number; controller: string; hasFailed: boolean }[] = []
    trace.on<ReconcileRecord>('reconcile-record', (spanId, { controller }) => controllerOf.set(spanId, controller))
    trace.onSpan(({ id, where, end, attributes }) => {
      if (where !== `${name}@${place}` || !controllerOf.has(id)) return
      const hasFailed = 'error' in attributes && !attributes.conflict
      reconciles.push({ time: end!, controller: controllerOf.get(id)!, hasFailed })
    }, 'end')

    return ({ from, to, tally, check }) => {
      const [view, writeView] = [tally(controllerReconciles, { place }), tally(controllerWrites, { place })]
      check('time counted', [countedMs(view), countedMs(writeView)], [seen.ranMs(from, to), seen.ranMs(from, to)])
      check('trend', shownTrend(view), seen.trend(view, reconciles))

      const process = seen.process()
      const running = process?.topics().flatMap((topic) => /^controller\/(.*)/.exec(topic)?.[1] ?? []) ?? []
      const depthOf = (controller: string): number => process?.view(`controller/${controller}`)?.queue.depth ?? 0
      const synced = between(reconciles, from, to)
      const writes = between(seen.answers(), from, to).flatMap(({ request, status }) => {
        const controller = request.headers['user-agent']!.split('/').at(-1)!
        // The manager's own clients renew its Lease, and get the controllers their credentials.
        if (request.method === 'GET' || ['leader-election', 'tokens', name].includes(controller)) return []
        const { verb, resource, subresource } = requestInfoOf(request.method, request.path)
        const action =
          resource === 'events' ? 'recorded events' : `${done[verb]} ${resource}${subresource && `/${subresource}`}`
        return { controller, status, action }
      })
      const accepted = writes.filter(({ status }) => status < 400)
      const outdated = writes.filter(({ status }) => status === 404 || status === 409)
      const shownWrites = writeFigures(writeView.rows)
      check(
        'accepted, outdated and refused writes',
        [shownWrites.accepted.count, shownWrites.outdated.count, shownWrites.refused.count],
        [accepted.length, outdated.length, writes.length - accepted.length - outdated.length],
      )

      const loops = loopFigures(view.rows, writeView.rows, process?.view('queue-depths'))
      const worked = new Set([
        ...[...synced, ...writes].map(({ controller }) => controller),
        ...running.filter(depthOf),
      ])
      check(
        'controllers that worked',
        loops.map(({ key }) => key),
        [...worked].sort(),
      )
      check('idle controllers', idleLoops(running, loops).length, running.filter((each) => !worked.has(each)).length)
      const of = <T extends { controller: string }>(work: T[], key: string) =>
        work.filter((each) => each.controller === key)
      for (const loop of loops) {
        const { key } = loop
        check(`reconciles of ${key}`, loop.reconciles.count, of(synced, key).length)
        check(`failures of ${key}`, loop.failures.count, of(synced, key).filter(({ hasFailed }) => hasFailed).length)
        check(`writes of ${key}`, loop.accepted.count, of(accepted, key).length)
        check(`actions of ${key}`, new Set(loop.actions), new Set(of(accepted, key).map(({ action }) => action)))
        check(`queue of ${key}`, loop.queued, depthOf(key))
      }
      const most = Math.max(1, ...[...worked].map((key) => of(accepted, key).length))
      const leaders = [...worked].filter((key) => of(accepted, key).length === most)
      check('main writer', mainWriter(loops), leaders.length === 1 ? leaders[0] : undefined)
    }
  },
}
