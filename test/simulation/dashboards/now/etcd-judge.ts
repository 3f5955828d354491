import { onTestFinished, vi } from 'vitest'
import { declaredKinds } from '../../../../main/api/kinds/registry.ts'
import { EtcdMember } from '../../../../main/control-plane/etcd/member.ts'
import { keyWriteTally } from '../../../../preload/contract/topics/etcd.ts'
import { kindLines, revisionTrend, writeCounts } from '../../../../renderer/dashboards/etcd/write-counts.ts'
import { countsBy, countsOf, trendOf, Uptime } from './control-plane-counts.ts'
import type { NowJudge } from './reading.ts'

const place = 'etcd@controlplane'
const prefixes = [...declaredKinds.flatMap(({ storagePrefix }) => storagePrefix ?? []), 'masterleases', 'ranges']
const kindOf = ({ key }): string => prefixes.find((prefix) => key.startsWith(`/registry/${prefix}/`)) ?? ''

/** Holds etcd's figures against the revisions and the keys in its own database. */
export const judge: NowJudge = {
  setup: [
    `cd /etc/kubernetes/pki/etcd; export ETCDCTL_CACERT=ca.crt ETCDCTL_CERT=server.crt ETCDCTL_KEY=server.key
    etcdctl put /judged/a 1 && etcdctl put /judged/b 2 && etcdctl del --prefix /judged/`,
  ],
  start({ cluster }) {
    const { kernel, machines } = cluster
    const uptime = new Uptime(cluster, 'etcd')
    const changes = []
    let [database, servingRun] = [undefined, undefined]
    const { apply, start } = EtcdMember.prototype
    const spies = [
      vi.spyOn(EtcdMember.prototype, 'start').mockImplementation(function (log) {
        database = this.state.store
        start.call(this, log)
      }),
      // The database has no times, so it is read after each entry of the log.
      vi.spyOn(EtcdMember.prototype, 'apply').mockImplementation(function (entry) {
        const { store } = this.state
        const [revision, bytes] = [store.revision, store.sizeInUseBytes]
        const applied = apply.call(this, entry)
        if (store.revision > revision && servingRun === uptime.runs.at(-1)) {
          const keys = store.commitsFrom(store.revision, 1).flatMap(({ events }) => events.map(({ kv }) => kv))
          changes.push({ time: kernel.now(), keys, bytes: store.sizeInUseBytes - bytes })
        }
        return applied
      }),
    ]
    onTestFinished(() => spies.forEach((spy) => spy.mockRestore()))
    // A member counts from when it serves, which its log says.
    machines.get('controlplane').onEvent(({ type, process }) => {
      if (type !== 'process-started' || process.name !== 'etcd') return
      const run = uptime.runs.at(-1)
      run.from = Infinity
      const info = process.journal.info.bind(process.journal)
      process.journal.info = (message, ...rest) => {
        if (message === 'ready to serve client requests' && run.to === Infinity)
          [run.from, servingRun] = [kernel.now(), run]
        info(message, ...rest)
      }
    })

    return ({ from, to, tally, check }) => {
      const view = tally(keyWriteTally, { place, trendOf: revisionTrend })
      const counts = writeCounts(view)
      check(
        'the trend',
        view.trend.map((step) => step && [step.count, step.countedMs]),
        trendOf(changes, uptime, to),
      )
      check('the time counted', view.countedMs[place] ?? 0, uptime.between(from, to))
      check('a gap', counts === undefined, uptime.between(from, to) === 0)
      const revisions = changes.filter(({ time }) => time >= from && time < to)
      const written = revisions.flatMap(({ keys }) => keys)
      if (counts) {
        check('changes', counts.all.count, written.length)
        check('new revisions', counts.revisions.count, revisions.length)
        check(
          'bytes written',
          counts.all.sum,
          revisions.reduce((sum, { bytes }) => sum + bytes, 0),
        )
        check('writes by kind', countsOf(counts.kinds), countsBy(written, kindOf))
        check(
          'writes by key',
          countsOf(counts.keys),
          countsBy(written, ({ key }) => key),
        )
        check(
          'heartbeats',
          counts.heartbeats.count,
          written.filter(({ key }) => /^\/registry\/(master)?leases\//.test(key)).length,
        )
      }

      const topic = machines.get('controlplane').process('etcd')?.view('etcd')
      if (!topic || servingRun !== uptime.runs.at(-1)) return
      const { kvs } = database.range({ key: '\0', rangeEnd: '\0' })
      const { shown, others } = kindLines(topic.kinds, counts?.kinds ?? [], 8)
      check(
        'all keys',
        [...shown, ...others].reduce((sum, { keys }) => sum + keys, 0),
        kvs.length,
      )
      for (const { kind, keys, bytes, writes } of [...shown, ...others]) {
        const own = kvs.filter((kv) => kindOf(kv) === kind)
        // The simulated database takes 64 bytes more for each version.
        const size = own.reduce((sum, { key, value }) => sum + key.length + value.length + 64, 0)
        const writeCount = written.filter((kv) => kindOf(kv) === kind).length
        check(`the line of ${kind}`, [keys, bytes, writes.count], [own.length, size, writeCount])
      }
    }
  },
}
