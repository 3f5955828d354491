import { isObject } from '../../../api/machinery/json-value.ts'
import { CliError } from '../../common/cli-error.ts'
import { changeFields, existingOnly, type FieldSpec } from './field-specs.ts'
import { changeAt, templatePaths } from './paths.ts'
import { groupVersionOf, identitiesOf, kindOf, typeText, type Resource } from './resource.ts'

/** An entry of `vars`. `$(NAME)` expands to a field of a resource, with its value at the end of the build. */
export interface Var {
  readonly name?: string
  readonly objref?: Readonly<
    Partial<Record<'apiVersion' | 'group' | 'version' | 'kind' | 'name' | 'namespace', string>>
  >
  readonly fieldref?: { readonly fieldPath?: string }
}

interface Source {
  readonly resource: Resource | undefined
  readonly path: string
  /** The var as kustomize prints it in errors. */
  readonly text: string
}

const podKinds = ['Pod', 'Deployment', 'ReplicaSet', 'DaemonSet', 'StatefulSet', 'Job', 'CronJob']
const containerFields = ['args[]', 'command[]', 'env[]/value', 'volumeMounts[]/mountPath']
const ownPaths: Readonly<Record<string, readonly string[]>> = {
  Ingress: ['spec/rules[]/host', 'spec/tls[]/hosts[]', 'spec/tls[]/secretName'],
  Service: ['spec/ports[]/port', 'spec/ports[]/targetPort'],
  PersistentVolume: ['spec/nfs/server'],
}

/** Collects and expands the `vars` of one build. */
export class Vars {
  readonly #sources = new Map<string, Source>()

  add(vars: readonly Var[], resources: readonly Resource[]): void {
    for (const { name = '', objref = {}, fieldref } of vars) {
      if (this.#sources.has(name)) throw new CliError(`var '${name}' already encountered`)
      const wanted = objref.apiVersion
        ? groupVersionOf(objref)
        : { group: objref.group ?? '', version: objref.version ?? '' }
      const resource = resources.find((each) => {
        const { group, version } = groupVersionOf(each.object)
        const isNamed = identitiesOf(each).some(
          ({ name, namespace }) =>
            name === objref.name && (!objref.namespace || objref.namespace === (namespace || 'default')),
        )
        return isNamed && kindOf(each.object) === objref.kind && group === wanted.group && version === wanted.version
      })
      const path = fieldref?.fieldPath ?? 'metadata.name'
      this.#sources.set(name, { resource, path, text: `{${name} ${typeText({ ...objref })} {${path}}}` })
    }
  }

  /** Expands `$(NAME)` in the same fields as kustomize. Unknown names are left for the kubelet to expand. */
  apply(resources: readonly Resource[], specs: readonly FieldSpec[]): void {
    if (this.#sources.size === 0) return
    const values = new Map([...this.#sources].map(([name, source]) => [name, valueOf(source)]))
    const expand = (value: unknown): unknown => {
      if (Array.isArray(value)) return value.map(expand)
      if (isObject(value)) return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, expand(each)]))
      if (typeof value !== 'string') return value
      // A value that is only a reference keeps the type of its source field, so that it can be a port number.
      const whole = values.get(/^\$\(([^)]*)\)$/.exec(value)?.[1] ?? '')
      const replace = (match: string, name?: string): string =>
        name === undefined ? '$' : String(values.get(name) ?? match)
      return whole ?? value.replace(/\$\$|\$\(([^)]*)\)/g, replace)
    }
    for (const resource of resources) {
      const paths = pathsOf(kindOf(resource.object))
      for (const path of paths) resource.object = changeAt(resource.object, path, expand)
      const further = specs.filter(({ path }) => !paths.some((each) => each.replaceAll('[]', '') === path))
      changeFields(resource, existingOnly(further), expand)
    }
  }
}

function pathsOf(kind: string): string[] {
  const inPod = ['containers', 'initContainers'].flatMap((list) => containerFields.map((field) => `${list}[]/${field}`))
  const podPaths = [...inPod, 'volumes[]/nfs/server'].map((path) => `${templatePaths[kind]}spec/${path}`)
  return [
    'metadata/labels',
    'metadata/annotations',
    ...(kind === 'Deployment' ? ['spec/template/metadata/annotations'] : []),
    ...(podKinds.includes(kind) ? podPaths : Object.hasOwn(ownPaths, kind) ? ownPaths[kind]! : []),
  ]
}

function valueOf({ resource, path, text }: Source): string | number | boolean {
  if (!resource) throw new CliError(`var '${text}' cannot be mapped to a field in the set of known resources`)
  let value: unknown = resource.object
  for (const key of path.split(/[.[\]]+/).filter((part) => part !== ''))
    value = typeof value === 'object' && value !== null ? (value as Record<string, unknown>)[key] : undefined
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') return value
  throw new CliError(`field specified in var '${text}' not found in corresponding resource`)
}
