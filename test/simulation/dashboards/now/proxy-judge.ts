import { ruleConnections } from '../../../../preload/contract/topics/network-tallies.ts'
import {
  endpointCounts,
  nodeCounts,
  ruleLines,
  totalsOf,
} from '../../../../renderer/dashboards/kube-proxy/proxy-figures.ts'
import { callerOf, callersOf } from '../../../../renderer/dashboards/node/traffic.ts'
import { isGap } from '../../../../renderer/dashboards/now/counts.ts'
import { between, countsBy, coveredMs, shownCounts, trendOf, type Span } from './network-counts.ts'
import type { NowJudge } from './reading.ts'

/** A client's connection to a cluster IP. */
interface Dial {
  readonly at: number
  readonly node: string
  readonly client: string
  /** The protocol and the address that it dialed. */
  readonly target: string
  /** Where its packet went instead. Absent if it never left the node. */
  readonly endpoint: string | undefined
}

const systemService = /^(kube-system\/|default\/kubernetes:)/
const targetOf = (ruleKey: string): string => ruleKey.replace(/^\S+ /, '')
const calls = ['web', 'podless', 'nearby'].map((name) => `wget -qO- -T 2 ${name}`).join('; ')

/** Counts at the clients' sockets, by the addresses of their packets, and at the machines' power switches. */
export const judge: NowJudge = {
  setup: [
    'kubectl create service clusterip podless --tcp=80',
    `kubectl expose deployment web --name=nearby --port=80 --overrides='{"spec":{"internalTrafficPolicy":"Local"}}'`,
    `kubectl create deployment caller --image=busybox --replicas=2 -- sh -c 'while true; do ${calls}; sleep 9; done >/dev/null'`,
  ],
  start({ cluster }) {
    const { kernel, network } = cluster
    const dials: Dial[] = []
    const dial = network.dial.bind(network)
    network.dial = (source, to, protocol = 'tcp', first, dialer, observer, origin) => {
      let last: Dial | undefined
      const routed = (flow) => {
        observer?.routed?.(flow)
        const { address, port } = flow.destination
        const endpoint = address === to.address ? undefined : `${address}:${port}`
        const isStopped = /^no-(local-)?endpoints$/.test(flow.hops.at(-1).obstacle?.type)
        // A retransmission is news only if it is the first to get through.
        if (!(endpoint || isStopped) || (last && (last.endpoint || !endpoint))) return
        const client = source.parent ? source.name : source.machine
        last = { at: kernel.now(), node: source.machine, client, target: `${protocol} ${to.address}`, endpoint }
        dials.push(last)
      }
      return dial(source, to, protocol, first, dialer, { call: observer?.call, routed }, origin)
    }
    const uptimes = new Map<string, Span[]>()
    for (const name of cluster.nodes.keys()) {
      const machine = cluster.machines.get(name)
      const spans = [{ from: kernel.now(), to: Infinity }]
      const [powerOff, powerOn] = [machine.powerOff.bind(machine), machine.powerOn.bind(machine)]
      machine.powerOff = () => {
        if (machine.poweredOn) spans.at(-1).to = kernel.now()
        powerOff()
      }
      machine.powerOn = () => {
        if (!machine.poweredOn) spans.push({ from: kernel.now(), to: Infinity })
        powerOn()
      }
      uptimes.set(name, spans)
    }

    return ({ from, to, tally, check }) => {
      for (const place of [undefined, ...uptimes.keys()]) {
        const on = place ?? 'all nodes'
        const spans = place ? uptimes.get(place) : [...uptimes.values()].flat()
        const own = dials.filter(({ node }) => node === (place ?? node))
        const recent = between(own, from, to)
        const view = tally(ruleConnections, { place })
        const lines = ruleLines([], view.rows)
        check(`the gap on ${on}`, isGap(view), coveredMs(spans, from, to) === 0)
        const system = lines.filter(({ key }) => systemService.test(key)).map(({ key }) => targetOf(key))
        const users = recent.filter(({ target }) => !system.includes(target))
        check(`the totals on ${on}`, totalsOf(lines), {
          passed: users.filter(({ endpoint }) => endpoint).length,
          stopped: users.filter(({ endpoint }) => !endpoint).length,
        })
        check(
          `the rules on ${on}`,
          shownCounts(
            lines.flatMap(({ key, served, failed }) => [
              { key: `${targetOf(key)} passed`, count: served.count },
              { key: `${targetOf(key)} stopped`, count: failed.count },
            ]),
          ),
          countsBy(recent, ({ target, endpoint }) => `${target} ${endpoint ? 'passed' : 'stopped'}`),
        )
        check(
          `the nodes on ${on}`,
          shownCounts(nodeCounts(lines)),
          countsBy(recent, ({ node }) => node),
        )
        for (const line of lines) {
          const isOfRule = ({ target }: Dial) => target === targetOf(line.key)
          const ofRule = recent.filter(isOfRule)
          const passed = ofRule.filter(({ endpoint }) => endpoint)
          const about = `${line.key} on ${on}`
          check(
            `the pods of ${about}`,
            shownCounts(endpointCounts(line)),
            countsBy(passed, ({ endpoint }) => endpoint),
          )
          check(
            `the callers of ${about}`,
            shownCounts(callersOf([line])),
            countsBy(ofRule, ({ client }) => callerOf(client)),
          )
          const { trend } = tally(ruleConnections, { place, trendOf: { rule: [line.key] } })
          check(
            `the trend of ${about}`,
            trend.map((step) => step && step.count),
            trendOf(own.filter(isOfRule), spans, to),
          )
        }
      }
    }
  },
}
