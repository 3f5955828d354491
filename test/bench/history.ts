/** The memory that the history holds after a day with a rollout of 30 pods, and some other commands, every ten minutes. */
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { ConsoleSessions, consoleLabel, type ConsoleOpen } from '../../main/cluster/console/console-sessions.ts'
import { RecordStore } from '../../main/explain/observer/history/record-store.ts'
import { bootBenchCluster } from './bench-cluster.ts'

const hours = Number(process.argv[2] ?? 24)
setFlagsFromString('--expose-gc')
const collect = runInNewContext('gc') as () => void

function heldMiB(): number {
  collect()
  collect()
  const { heapUsed, external } = process.memoryUsage()
  return (heapUsed + external) / 1_048_576
}

const { cluster } = await bootBenchCluster(3)
const { kernel, observer } = cluster
const sessions = new ConsoleSessions(cluster)
let nextId = 1

async function runForTenMinutes(command: string): Promise<void> {
  const open: ConsoleOpen = { type: 'open', id: nextId++, machine: '', command, tty: false, stdin: false }
  let exitCode: number | undefined
  kernel.input(consoleLabel, open, () =>
    sessions.apply(open, { onOutput: () => {}, onExit: (code) => (exitCode = code) }),
  )
  await kernel.runFor(600_000)
  if (exitCode !== 0) throw new Error(`"${command}" ended with ${exitCode}`)
}

await runForTenMinutes(`set -e; kubectl create deployment web --image=nginx --replicas=30
  kubectl expose deployment web --port=80; kubectl run client --image=busybox -- sleep infinity
  kubectl create cronjob tick --image=busybox --schedule='*/2 * * * *' -- true`)
for (let round = 1; round < hours * 6; round++)
  await runForTenMinutes(`set -e; kubectl set env deployment/web ROUND=${round}; kubectl rollout status deployment/web
    sleep 10; kubectl get pods -A; kubectl describe pods; kubectl exec client -- wget -qO- web; ! kubectl get pod absent`)

// Reading builds the indexes, as an open window does.
observer.history.store.ofKind('request')
const withHistory = heldMiB()
const estimate = observer.history.store.bytes / 1_048_576
// What the other feeds share with it stays.
observer.close()
Object.assign(observer.history, { store: new RecordStore(), causes: undefined })
const held = withHistory - heldMiB()
console.log(
  `After ${hours} busy hours: ${held.toFixed(1)} MiB of ${withHistory.toFixed(0)}; its records estimate ${estimate.toFixed(1)}`,
)
process.exit(0)
