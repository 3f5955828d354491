import { inspect } from 'node:util'
import { productFolder } from './host/paths.ts'
import type { RehearseOptions, RehearseReport } from './library-types.d.ts'
import { rehearseRequest } from './rehearsal/rehearse-request.ts'

const sourceOptions = ['paths', 'objects', 'values', 'set', 'setString']
const runOptions = ['workloads', 'scenarios', 'seeds', 'assumptions', 'cluster', 'fixes', 'signal', 'onProgress']
const fileOptions = ['from', 'releaseName', 'namespace', 'assumptionsFile', 'skipUnknownKinds', 'ignoreUnknownFields']

function checkOptions(options: unknown, names: readonly string[]): void {
  if (typeof options !== 'object' || options === null || Array.isArray(options))
    throw new TypeError(`expected options such as { paths: ['k8s'] }, not ${inspect(options)}`)
  for (const [name, value] of Object.entries(options)) {
    if (!names.includes(name)) throw new TypeError(`unknown option "${name}"; use ${names.join(', ')}`)
    if (value === undefined || ![...sourceOptions, 'workloads', 'scenarios', 'seeds'].includes(name)) continue
    const type = name === 'objects' ? 'object' : name === 'seeds' ? 'number' : 'string'
    if (!Array.isArray(value) || value.some((item) => typeof item !== type))
      throw new TypeError(`the option "${name}" must be an array of ${type}s, not ${inspect(value)}`)
  }
}

export async function rehearseFiles(options: RehearseOptions): Promise<RehearseReport> {
  checkOptions(options, [...sourceOptions, ...fileOptions, ...runOptions])
  if (options.from !== undefined) checkOptions(options.from, sourceOptions)
  const { signal, onProgress, ...request } = options
  return (await rehearseRequest(request, { product: productFolder(), signal, onProgress })).report
}
