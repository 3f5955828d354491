import type { JsonPatchOperation } from '../../api/machinery/json-patch.ts'
import { parseGroupVersion, type KubeObject } from '../../api/machinery/object.ts'
import { valueAt, type FieldChange } from './fields.ts'
import { portListOf } from './harm.ts'
import { itemName } from './list-order.ts'

/** The JSON patch that gives the fields of `now` their values in `before`. */
export function undoPatch(changes: readonly FieldChange[], before: KubeObject, now: KubeObject): JsonPatchOperation[] {
  const operations = changes.map(({ keys }) => undoOperation(portListOf(keys) ?? keys, before, now))
  return [...new Map(operations.map((operation) => [operation.path, operation])).values()]
}

function undoOperation(keys: readonly string[], before: KubeObject, now: KubeObject): JsonPatchOperation {
  // A map that has lost its last entry is gone, and has to be added whole.
  const missing = keys.findIndex((_, index) => valueAt(now, keys.slice(0, index + 1)) === undefined)
  const target = missing < 0 ? keys : keys.slice(0, missing + 1)
  const steps = target.map((key, index) => {
    const parent = valueAt(now, target.slice(0, index))
    if (Array.isArray(parent)) return parent.findIndex((item) => itemName(item) === key)
    return key.replaceAll('~', '~0').replaceAll('/', '~1')
  })
  const [path, value] = [`/${steps.join('/')}`, valueAt(before, target)]
  return value === undefined ? { op: 'remove', path } : { op: 'add', path, value }
}

/** A shell command on one line. */
export function undoCommand(changes: readonly FieldChange[], before: KubeObject, now: KubeObject): string {
  const commands: string[] = []
  let rest = changes
  for (const [field, verb] of Object.entries({ labels: 'label', annotations: 'annotate' })) {
    const own = rest.filter((it) => it.path.startsWith(`metadata.${field}.`) && !/\p{Cc}/u.test(String(it.before)))
    if (own.length === 0) continue
    const words = own.map(({ keys, before: old }) => (old === undefined ? `${keys[2]}-` : `${keys[2]}=${String(old)}`))
    const overwrites = own.some((it) => it.before !== undefined && it.after !== undefined)
    commands.push(kubectl(verb, now, overwrites ? [...words, '--overwrite'] : words))
    rest = rest.filter((change) => !own.includes(change))
  }
  if (rest.length > 0)
    commands.push(kubectl('patch', now, ['--type=json', '-p', JSON.stringify(undoPatch(rest, before, now))]))
  return commands.join(' && ')
}

function kubectl(verb: string, { apiVersion = '', kind = '', metadata }: KubeObject, args: readonly string[]): string {
  const { group } = parseGroupVersion(apiVersion)
  const isCustom = group.includes('.') && !group.endsWith('.k8s.io')
  const type = `${kind.toLowerCase()}${isCustom ? `.${group}` : ''}`
  const namespace = metadata.namespace ? ['-n', metadata.namespace] : []
  return ['kubectl', ...namespace, verb, type, metadata.name ?? '', ...args].map(quoted).join(' ')
}

function quoted(word: string): string {
  return /^[\w./:=@-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`
}
