import { fetchSiteFile, fileWaits } from '../../../preload/contract/site-files.ts'
import type { HostThread } from '../../kernel/host.ts'
import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import { scope, type WebWorker } from '../scope.ts'
import type { EngineMessage } from './environment.ts'
import jq from './jq.ts?worker&url'
import postgres from './postgres.ts?worker&url'

/** By thread name: the module that downloads the program's packages, and gives it the parts of Node that it uses. */
const environments: Readonly<Record<string, string>> = { jq, PostgreSQL: postgres }

interface Pending {
  readonly message: unknown
  readonly limitMs: number
  readonly resolve: (value: unknown) => void
  readonly reject: (error: Error) => void
}

/** See `Host.thread`. The program is the worker's own script, which needs no eval and inherits the page's policy. */
export function startThread(source: string, name = 'this program'): HostThread {
  const environment = environments[name]
  const refusal = (instead: string): Error => new NotSimulatedError(name, instead, { manual: 'site.md' })
  if (!environment) return { request: () => Promise.reject(refusal('it needs the desktop app')), end() {} }
  const program = `import(${JSON.stringify(environment)}).then(() => {\n${source}\n})
    .then(() => postMessage('ready'), (error) => { console.error(error); postMessage('unavailable') })`
  const script = URL.createObjectURL(new Blob([program], { type: 'text/javascript' }))
  let worker: WebWorker | undefined
  let pending: Pending | undefined
  let isReady = false
  let ended: Error | undefined
  let timer: NodeJS.Timeout | undefined

  function end(reason: Error): void {
    ended ??= reason
    clearTimeout(timer)
    worker?.terminate()
    if (worker) fileWaits.set(worker, undefined)
    URL.revokeObjectURL(script)
    pending?.reject(ended)
    pending = undefined
  }
  function failToLoad(): void {
    end(refusal('this page could not start it. Try again, or use the desktop app'))
  }
  function restartTimer(): void {
    clearTimeout(timer)
    if (pending) timer = setTimeout(() => end(new Error('it took too long')), pending.limitMs)
  }
  function receive(message: EngineMessage): void {
    if (ended || !worker) return
    if (typeof message === 'object' && 'fileWait' in message) return fileWaits.set(worker, message.fileWait)
    if (message === 'unavailable') return failToLoad()
    if (message === 'ready') {
      isReady = true
      if (pending) worker.postMessage(pending.message)
    } else if (message !== 'progress') {
      if (message.error === undefined) pending?.resolve(message.value)
      else pending?.reject(new Error(message.error))
      pending = undefined
    }
    restartTimer()
  }

  // The simulation stands still while an engine downloads.
  void fetchSiteFile(environment).then(() => {
    if (ended) return
    worker = new scope.Worker(script, { type: 'module', name })
    worker.onmessage = ({ data }) => receive(data as EngineMessage)
    worker.onerror = (event) => {
      event.preventDefault()
      if (isReady) end(new Error(event.message))
      else failToLoad()
    }
  })
  return {
    request: (message, limitMs) =>
      new Promise((resolve, reject) => {
        if (ended) return reject(ended)
        pending = { message, limitMs, resolve, reject }
        if (!isReady) return
        restartTimer()
        worker?.postMessage(message)
      }),
    end: () => end(new Error('the thread was ended')),
  }
}
