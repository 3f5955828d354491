import { useView } from '../../../../main/explain/observer/feeds/use-view.ts'
import type { Container } from '../../../../main/node/runtime/container.ts'
import { knownRuntimeState } from '../../../../main/node/runtime/state.ts'
import { containerChanges } from '../../../../preload/contract/topics/node-work.ts'
import { isGap } from '../../../../renderer/dashboards/now/counts.ts'
import { ratesOf } from '../../../../renderer/dashboards/now/trend.ts'
import { changesIn, podFigures, type Changes } from '../../../../renderer/dashboards/runtime/runtime-figures.ts'
import { countTrend, followCgroups, followRuns, onEachMachine, shim, sum } from './node-truth.ts'
import type { NowJudge } from './reading.ts'

const shown = ({ starts, exits, failed }: Changes) => [starts.count, exits.count, failed]

export const judge: NowJudge = {
  setup: [
    `kubectl run busy --image=busybox -- sh -c 'i=0; while [ $i -lt 300 ]; do i=$((i+1)); done; sleep 14; exit 3'`,
    'kubectl run brief --image=busybox --restart=Never -- sleep 5',
  ],
  start(lab) {
    const { kernel, machines, network } = lab.cluster
    const runs = followRuns(lab, shim)
    const cgroups = followCgroups(lab)
    /** The truth is each container's own status, which `crictl inspect` prints. It is kept after its removal. */
    const known = new Map<Container, { node: string; key: string }>()
    onEachMachine(lab, (event, machine) => {
      if (event.type !== 'changed' || event.topic !== 'cri') return
      const { containers, sandboxes } = knownRuntimeState(machine)!
      for (const container of containers.values()) {
        if (known.has(container)) continue
        const { namespace, name } = sandboxes.get(container.sandboxId)!.config
        known.set(container, {
          node: machine.name,
          key: `${machine.name} ${namespace}/${name} ${container.config.name}`,
        })
      }
    })
    const askedToStop = new Set<unknown>()
    network.onDelivery(({ message: { kind, body } }) => {
      const call = body as { method?: string; arguments: unknown[] }
      if (kind !== 'cri' || call.method !== 'stopContainer') return
      const container = [...known.keys()].find(({ id }) => id === call.arguments[0])
      if (container?.state === 'running') askedToStop.add(container.id)
    })

    return ({ from, to, tally, check }) => {
      const isRecent = (time: number): boolean => time >= from && time < to
      function count(matches: (place: { node: string; key: string }) => boolean): number[] {
        const statuses = [...known].filter(([, place]) => matches(place)).map(([container]) => container.status())
        // No runtime sees the exits of a power failure.
        const exits = statuses.filter(({ finishedAt, reason }) => isRecent(finishedAt) && reason !== 'Unknown')
        const failed = exits.filter(({ id, exitCode }) => exitCode !== 0 && !askedToStop.has(id))
        return [statuses.filter(({ startedAt }) => isRecent(startedAt)).length, exits.length, failed.length]
      }
      const all = [...machines.values()].filter(knownRuntimeState).map(({ name }) => name)
      for (const place of [undefined, ...all]) {
        const nodes = place ? [place] : all
        const on = nodes.filter((node) => machines.get(node)!.process(shim))
        const view = tally(containerChanges, { place })
        const use = useView(
          nodes.map((node) => machines.get(node)!),
          kernel.now(),
        )
        const where = place ?? 'all nodes'
        check(`the gap of ${where}`, isGap(view), sum(nodes, (node) => runs(node, from, to)) === 0)
        check(
          `the changes on ${where}`,
          shown(changesIn(view.rows)),
          count(({ node }) => nodes.includes(node)),
        )

        const uses = new Map(
          on.flatMap((node) =>
            cgroups.containers(node).map(({ pod, name, cpu, memory }) => [`${node} ${pod} ${name}`, [cpu, memory]]),
          ),
        )
        const lines = [...known.values()]
          .filter(({ node }) => nodes.includes(node))
          .map(({ key }) => [key, { changes: count((each) => each.key === key), use: uses.get(key) }] as const)
          .filter(([, line]) => line.use || line.changes.some(Boolean))
        const drawn = podFigures(use.nodes, view.rows).flatMap(({ key, containers }) =>
          containers.map((each) => [
            `${key} ${each.name}`,
            { changes: shown(each), use: each.use && [each.use.cpuMillis, each.use.memoryBytes] },
          ]),
        )
        check(`the containers on ${where}`, Object.fromEntries(drawn), Object.fromEntries(lines))
        check(
          `the running containers on ${where}`,
          use.nodes.map(({ name, containers }) => [name, containers.length]),
          on.map((node) => [
            node,
            [...known].filter(([{ state }, place]) => place.node === node && state === 'running').length,
          ]),
        )
        check(
          `the images on ${where}`,
          use.nodes.map(({ name, imageBytes }) => [name, imageBytes]),
          on.map((node) => {
            const layers = knownRuntimeState(machines.get(node)!)!
              .images.details()
              .flatMap((image) => image.layers)
            return [node, sum([...new Map(layers.map((each) => [each.digest, each.sizeBytes])).values()], Number)]
          }),
        )
        check(
          `the CPU trend of ${where}`,
          ratesOf(use.trend, 'sum'),
          countTrend(use.trendTo, (_, end) => cgroups.totalAt(nodes, end)),
        )
      }
    }
  },
}
