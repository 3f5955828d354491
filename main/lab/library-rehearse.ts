import { inspect } from 'node:util'
import type { RehearsalTarget } from '../../preload/contract/rehearsal-window.ts'
import { productFolder } from './host/paths.ts'
import type { LabRehearseOptions, RehearseOptions, RehearseReport } from './library-types.d.ts'
import type { Lab } from './lifecycle/lab.ts'
import { collectObjects } from './rehearsal/collect/collect.ts'
import { rehearseRequest } from './rehearsal/rehearse-request.ts'

const sourceOptions = ['paths', 'objects', 'values', 'set', 'setString']
const runOptions = [
  'scenarios',
  'seeds',
  'assumptions',
  'cluster',
  'fixes',
  'failOn',
  'waivers',
  'signal',
  'onProgress',
]
const fileOptions = [
  'from',
  'workloads',
  'releaseName',
  'namespace',
  'assumptionsFile',
  'waiversFile',
  'skipUnknownKinds',
  'ignoreUnknownFields',
]

function checkOptions(options: unknown, names: readonly string[]): void {
  if (typeof options !== 'object' || options === null || Array.isArray(options))
    throw new TypeError(`expected an object with options among ${names.join(', ')}, not ${inspect(options)}`)
  for (const [name, value] of Object.entries(options)) {
    if (!names.includes(name)) throw new TypeError(`unknown option "${name}"; use ${names.join(', ')}`)
    if (value === undefined || ![...sourceOptions, 'workloads', 'scenarios', 'seeds', 'waivers'].includes(name))
      continue
    const type = name === 'objects' || name === 'waivers' ? 'object' : name === 'seeds' ? 'number' : 'string'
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

/** Rehearses copies of a lab's objects, as the window does. */
export async function rehearseLab({ bridge, spec }: Lab, options: LabRehearseOptions): Promise<RehearseReport> {
  checkOptions(options, ['namespace', 'workload', 'release', ...runOptions])
  const { namespace = 'default', workload, release, cluster, ...rest } = options
  if (workload !== undefined && release !== undefined) throw new TypeError('give a workload or a release, not both')
  let target: RehearsalTarget =
    release === undefined ? { type: 'namespace', namespace } : { type: 'release', namespace, name: release }
  if (workload !== undefined) {
    const [, kind, name] = /^(\w+)\/([^/]+)$/.exec(workload) ?? []
    if (!kind || !name) throw new TypeError(`a workload is such as "Deployment/web", not ${inspect(workload)}`)
    target = { type: 'workload', namespace, kind, name }
  }
  if (!bridge) throw new Error('the lab has stopped')
  const objects = await collectObjects((request) => bridge.call('api.request', request), target)
  return rehearseFiles({
    ...rest,
    objects,
    namespace,
    cluster: { kubernetesVersion: spec.kubernetesVersion, ...cluster },
  })
}
