import { installGlobals } from '../../../../main/site/node/globals.ts'
import { scope } from '../../../../main/site/scope.ts'

installGlobals()
import('./workload.ts')
  .then(({ runWorkload }) => runWorkload())
  .then(
    (report) => scope.postMessage(report),
    (error: Error) => scope.postMessage({ failure: `${String(error)}\n${error.stack}` }),
  )
