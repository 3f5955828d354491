/** The heap of a component's counters while its work has ever new names and labels. */
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { tallyView } from '../../main/explain/observer/feeds/tally-view.ts'
import { nodeHost } from '../../main/kernel/host.node.ts'
import { Kernel } from '../../main/kernel/kernel.ts'
import { Scope } from '../../main/kernel/scope.ts'

const [total = 1_000_000] = process.argv.slice(2).map(Number)
const perSecond = 500
setFlagsFromString('--expose-gc')
const collectGarbage = runInNewContext('gc')
const heapMiB = () => (collectGarbage(), process.memoryUsage().heapUsed / 2 ** 20)

const kernel = new Kernel({ host: nodeHost, seed: 1, epoch: 0 })
const tally = kernel.tallies.open({ id: 'requests', labels: ['resource'], names: ['client'] }, 'node', new Scope())
const before = heapMiB()
for (let done = 1; done <= total; done++) {
  tally.add({ resource: `resource-${done % 7_000}`, client: `client-${done}` })
  if (done % perSecond === 0) await kernel.runFor(1_000)
  if (done % (total / 5) !== 0) continue
  const startedAt = performance.now()
  const counted = tallyView(kernel, { kind: 'requests' }).rows.reduce((sum, { count }) => sum + count, 0)
  const viewMs = (performance.now() - startedAt).toFixed(1)
  console.log(`${done} names: ${(heapMiB() - before).toFixed(1)} MiB, ${counted} in the minute, a view in ${viewMs} ms`)
}
