/** The heap of a lab in which one container is refused ever new paths. */
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { ifReadable } from '../../main/node/runtime/files/config-file.ts'
import { knownRuntimeState } from '../../main/node/runtime/state.ts'
import { bootBenchCluster } from './bench-cluster.ts'

const [total = 1_000_000] = process.argv.slice(2).map(Number)
setFlagsFromString('--expose-gc')
const collectGarbage = runInNewContext('gc')

const bench = await bootBenchCluster(1)
await bench.deploy('refused', 1, { securityContext: { readOnlyRootFilesystem: true }, command: ['sleep', '1d'] })
const container = [...bench.cluster.nodes.values()]
  .flatMap(({ machine }) => [...(knownRuntimeState(machine)?.containers.values() ?? [])])
  .find(({ config }) => config.labels['io.kubernetes.pod.name']?.startsWith('refused'))
const files = container?.processes?.get(container.processes.mainPid)?.files
if (!container || !files) throw new Error('The container does not run')

const batch = total / 5
const refuse = (from: number): void => {
  for (let call = from; call < from + batch; call++)
    ifReadable(() => (call % 2 ? files.read(`/srv/${call}`) : files.write(`/tmp/${call}`, '')))
}

let firstMiB = 0
for (let calls = batch; calls <= total; calls += batch) {
  refuse(calls - batch)
  collectGarbage()
  const heapMiB = process.memoryUsage().heapUsed / 2 ** 20
  firstMiB ||= heapMiB
  const kept = container.refusals?.list().length
  console.log(
    `${calls} calls, heap (MiB): ${heapMiB.toFixed(1)}; ratio ${(heapMiB / firstMiB).toFixed(2)}, ${kept} kept`,
  )
}
