/** A lesson's lab mixes the host's entropy into its names and choices. With these, it follows its seed alone. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/** A thread's first message has its options, which the site wraps in `value`. */
const markSeeds = `
const { postMessage } = Worker.prototype
Worker.prototype.postMessage = function (message, ...rest) {
  const options = message?.value ?? message
  if (options?.spec?.machines) options.spec = { ...options.spec, explicitSeed: true }
  postMessage.call(this, message, ...rest)
}`

const preload = `import { Worker } from 'node:worker_threads'\n${markSeeds}`

/** For `startLab`. */
export const seededEnv = { NODE_OPTIONS: `--import=data:text/javascript;base64,${btoa(preload)}` }

/** For `serveSite`: the entry of the worker that starts the threads. */
export function seededFiles(siteFolder: string): Record<string, string> {
  const path = `lab/${readdirSync(join(siteFolder, 'lab')).find((name) => /^worker-.*\.js$/.test(name))}`
  return { [path]: `{${markSeeds}}\n${readFileSync(join(siteFolder, path), 'utf8')}` }
}
