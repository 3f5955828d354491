import { BridgeError } from '../../../preload/contract/bridge.ts'
import type { BreakpointSpec, ChangeType } from '../../../preload/contract/debugger.ts'
import { objectKey } from '../../api/machinery/object.ts'
import { unknownField } from './field-schema.ts'
import { parseField } from './fields.ts'
import type { ServedObjects } from '../../api/kinds/object-cache.ts'
import type { Targets } from './targets.ts'

const changeTypes: readonly ChangeType[] = ['created', 'changed', 'deleted']
const textFields = ['group', 'kind', 'namespace', 'name', 'field', 'writer']
const textMax = 500
const components = new Map([
  ['controllers', 'any controller'],
  ['cloud', 'any cloud controller'],
  ['kubelet', 'any kubelet'],
])

export const invalid = (message: string): BridgeError => new BridgeError({ code: 'invalid', message })

/** Validates a breakpoint, resolves its kind and gives it a title. */
export function checkedSpec(
  given: BreakpointSpec,
  objects: ServedObjects,
  targets: Targets,
): BreakpointSpec & { readonly title: string } {
  for (const [key, value] of Object.entries(given ?? {})) {
    if (key === 'on' || value === undefined) continue
    if (!textFields.includes(key)) throw invalid(`unknown option "${key}"; use ${textFields.join(', ')}, on`)
    if (typeof value !== 'string' || value.length > textMax)
      throw invalid(`${key} must be text of at most ${textMax} characters`)
  }
  if (!given?.kind && !given?.writer) throw invalid('a breakpoint needs a kind or a writer')
  const { namespace, name, field, writer } = given
  const wanted = [given.on ?? changeTypes].flat()
  if (wanted.length === 0 || wanted.some((type) => !changeTypes.includes(type)))
    throw invalid(`"on" must list some of ${changeTypes.join(', ')}`)
  if (field && !parseField(field))
    throw invalid(`"${field}" is not a field path such as spec.replicas or spec.containers[0].image`)
  if (writer?.startsWith('kube-proxy'))
    throw invalid('kube-proxy writes rules, not objects: hold it, or set a breakpoint on EndpointSlices')
  const actor = writer && (components.get(writer) ?? `the ${targets.get(writer, [...components.keys()]).title}`)
  const spec = {
    ...(given.kind ? kindOf(given.kind, given.group, objects) : { group: given.group }),
    ...(namespace && { namespace }),
    ...(name && { name }),
    ...(field && { field }),
    ...(writer && { writer }),
    on: field && !given.on ? ['changed' as const] : changeTypes.filter((type) => wanted.includes(type)),
  }
  checkField(spec, objects)
  return { ...spec, title: titleOf(spec, actor) }
}

function checkField({ group, kind, field }: BreakpointSpec, objects: ServedObjects): void {
  if (!field) return
  const versions = objects.kinds().filter((each) => each.kind === kind && each.group === group)
  const faults = versions.map(({ schema }) => unknownField(schema, parseField(field)!))
  if (faults[0] && faults.every(Boolean)) throw invalid(`${kind} has no field ${field}: ${faults[0]}`)
}

function kindOf(name: string, group: string | undefined, objects: ServedObjects): { group: string; kind: string } {
  const kinds = objects.kinds().toSorted((a, b) => a.group.length - b.group.length)
  const found = kinds.find(
    (each) =>
      [each.kind.toLowerCase(), each.plural].includes(name.toLowerCase()) && each.group === (group ?? each.group),
  )
  if (found) return { group: found.group, kind: found.kind }
  const valid = [...new Set(kinds.map(({ kind }) => kind))].sort().join(', ')
  const where = group === undefined ? '' : ` in the group "${group}"`
  throw new BridgeError({ code: 'not-found', message: `unknown kind "${name}"${where}; use ${valid}` })
}

function titleOf(
  { kind, namespace, name, field, on = changeTypes }: BreakpointSpec,
  actor: string | undefined,
): string {
  if (!kind && !namespace && !name && !field && on.length === changeTypes.length) return `${actor} writes`
  const noun = kind ?? 'object'
  const subject = name ? `${noun} ${objectKey(namespace, name)}` : `any ${noun}${namespace ? ` in ${namespace}` : ''}`
  const events = on.join(', ').replace(/, (?=\w+$)/, ' or ')
  return `${field ? `${field} of ` : ''}${subject} is ${events}${actor ? ` by ${actor}` : ''}`
}
