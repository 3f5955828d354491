/** The entry of every worker. Node's globals must exist before any other module runs, so the rest loads afterwards. */
import { reportFiles } from './file-reports.ts'
import { installGlobals } from './node/globals.ts'
import { scope } from './scope.ts'

type Receive = (message: never) => void

interface Role {
  readonly start: (entryUrl: string) => Receive | Promise<Receive>
}

installGlobals()
reportFiles()
const early: unknown[] = []
scope.onmessage = ({ data }) => void early.push(data)

// The page starts the lab's worker, and that names its threads.
const role: Promise<Role> = scope.name ? import('./thread-worker.ts') : import('./lab-worker.ts')
role
  .then(({ start }) => start(import.meta.url))
  .then((receive) => {
    scope.onmessage = ({ data }) => receive(data as never)
    for (const message of early.splice(0)) receive(message as never)
  })
  .catch((error: unknown) => {
    process.stderr.write(`${error instanceof Error ? error.stack : String(error)}\n`)
    scope.postMessage({ type: 'failed', message: error instanceof Error ? error.message : String(error) })
  })
