import type { EnvVar } from '../../api/generated/types.ts'
import { isObject } from '../../api/machinery/json-value.ts'
import {
  defaultEtcdDataDir,
  type Argument,
  type ComponentOverrides,
  type ExtraVolume,
  type Overrides,
} from './overrides.ts'

/** The field paths that this file reads. A path includes list indices. */
export const overrideFields: readonly RegExp[] = [
  /^((apiServer|controllerManager|scheduler|etcd\.local)\.extra|nodeRegistration\.kubeletExtra)Args(\.\d+\.(name|value)|\.\D.*)?$/,
  /^(apiServer|controllerManager|scheduler|etcd\.local)\.extraEnvs(\.\d+\.(name|value|valueFrom\..+))?$/,
  /^(apiServer|controllerManager|scheduler)\.extraVolumes(\.\d+\.(name|hostPath|mountPath|readOnly|pathType))?$/,
  /^etcd\.local\.dataDir$/,
]

/** A value in a configuration document. Reading it as another type throws the error of Go's decoder. */
class Field {
  readonly path: string
  readonly #value: unknown

  constructor(value: unknown, path = '') {
    this.#value = value ?? undefined
    this.path = path
  }

  get(name: string): Field {
    return new Field(this.map('struct')[name], this.path ? `${this.path}.${name}` : name)
  }

  map(type: string): Readonly<Record<string, unknown>> {
    return this.#as(isObject(this.#value), {}, type)
  }

  items(type: string): Field[] {
    return this.#as<unknown[]>(Array.isArray(this.#value), [], type).map((item) => new Field(item, this.path))
  }

  text(): string {
    return this.#as(typeof this.#value === 'string', '', 'string')
  }

  bool(): boolean {
    return this.#as(typeof this.#value === 'boolean', false, 'bool')
  }

  #as<T>(isValid: boolean, unset: T, type: string): T {
    if (this.#value === undefined) return unset
    if (isValid) return this.#value as T
    const found = Array.isArray(this.#value) ? 'array' : (typeof this.#value).replace('boolean', 'bool')
    throw new Error(`json: cannot unmarshal ${found} into Go struct field ${this.path} of type ${type}`)
  }
}

/** v1beta3 has a map, and v1beta4 a list, in which a name can repeat. */
function readArguments(root: Field, field: Field): Argument[] {
  const found = root.get('apiVersion').text().endsWith('/v1beta3')
    ? Object.keys(field.map('map[string]string'))
        .sort()
        .map((name) => ({ name, value: field.get(name).text() }))
    : field.items('[]v1beta4.Arg').map((item) => ({ name: item.get('name').text(), value: item.get('value').text() }))
  const nameless = found.findIndex(({ name }) => name === '')
  if (nameless >= 0) throw new Error(`${field.path}: Invalid value: "index ${nameless}": argument has no name`)
  return found
}

function readVolume(item: Field): ExtraVolume {
  const pathType = item.get('pathType').text()
  return {
    name: item.get('name').text(),
    hostPath: item.get('hostPath').text(),
    mountPath: item.get('mountPath').text(),
    ...(item.get('readOnly').bool() && { readOnly: true }),
    ...(pathType && { pathType }),
  }
}

function readVariable(item: Field): EnvVar {
  const value = item.get('value').text()
  const valueFrom = item.get('valueFrom').map('v1.EnvVarSource')
  return {
    name: item.get('name').text(),
    ...(value && { value }),
    ...(Object.keys(valueFrom).length > 0 && { valueFrom }),
  }
}

export function readOverrides(clusterConfiguration: unknown): Overrides {
  const root = new Field(clusterConfiguration)
  const component = (field: Field, hasVolumes = true): ComponentOverrides => {
    const extraArgs = readArguments(root, field.get('extraArgs'))
    const extraEnvs = field.get('extraEnvs').items('[]v1beta4.EnvVar').map(readVariable)
    const extraVolumes = hasVolumes ? field.get('extraVolumes').items('[]v1beta4.HostPathMount').map(readVolume) : []
    return {
      ...(extraArgs.length > 0 && { extraArgs }),
      ...(extraEnvs.length > 0 && { extraEnvs }),
      ...(extraVolumes.length > 0 && { extraVolumes }),
    }
  }
  const etcd = root.get('etcd').get('local')
  const dataDir = etcd.get('dataDir').text() || defaultEtcdDataDir
  if (!dataDir.startsWith('/'))
    throw new Error(`etcd.local.dataDir: Invalid value: ${JSON.stringify(dataDir)}: path is not absolute`)
  return {
    apiServer: component(root.get('apiServer')),
    controllerManager: component(root.get('controllerManager')),
    scheduler: component(root.get('scheduler')),
    etcd: { ...component(etcd, false), dataDir },
  }
}

/** From an InitConfiguration or a JoinConfiguration. */
export function readKubeletArguments(document: unknown): Argument[] {
  const root = new Field(document)
  return readArguments(root, root.get('nodeRegistration').get('kubeletExtraArgs'))
}
