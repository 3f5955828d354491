import type { Invocation } from '../../../../preload/contract/invocation.ts'
import type { EquivalentManifest } from '../../../../preload/contract/anatomy.ts'
import type { TextMask } from '../../../api/machinery/masking/text-mask.ts'
import { maskedData } from '../../objects/secret-mask.ts'
import type { ObjectChange } from '../../../api/contracts/object-change.ts'
import { formatYaml } from '../../../api/machinery/codec/yaml-format.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import type { UserRequest } from '../read/user-requests.ts'
import { declaredFields } from './declared-fields.ts'
import { withoutDefaults } from './without-defaults.ts'

const objectsMax = 30

const imperative = new Set(
  'run expose autoscale scale set label annotate taint cordon uncordon patch edit rollout'.split(' '),
)

/** Tells whether a command describes an object in its arguments. Plain `kubectl create` reads a manifest already. */
export function isImperative(invocation: Invocation | undefined): boolean {
  if (invocation?.program !== 'kubectl') return false
  const [verb = '', kind] = invocation.subcommands
  return verb === 'create' ? kind !== undefined : imperative.has(verb)
}

/** The objects as the command left them, with only what a user would write. `typedValues` are its flags' values. */
export function manifestOf(
  sent: readonly UserRequest[],
  typedValues: readonly string[],
  masked: TextMask,
): EquivalentManifest | undefined {
  const changes = new Map<string, (ObjectChange | undefined)[]>()
  // A request's earlier writes only prepare its last, such as the allocation of a Service's address.
  for (const { etcdKey, effect, change } of sent.flatMap(({ request }) => request.writes.slice(-1)))
    if (effect.type !== 'deleted' && effect.type !== 'terminating')
      changes.set(etcdKey, [...(changes.get(etcdKey) ?? []), change])
  if (changes.size === 0) return undefined
  const kept = [...changes.values()].slice(0, objectsMax).flatMap((versions) => {
    const after = versions.at(-1)?.after
    return after ? { before: versions[0]?.before, after } : []
  })
  const objects = kept.map(({ before, after }) => withoutDefaults(declaredFields(after), before, typedValues))
  const [text, maskedText] = [yamlOf(objects), yamlOf(maskedData(objects, masked))]
  return {
    isResult: kept.some(({ before }) => before !== undefined),
    fileName: fileNameOf(objects),
    text,
    ...(maskedText !== text && { maskedText }),
    partial: kept.length < changes.size,
  }
}

/** The formatter sorts keys, which would put `data` before `kind`. */
function documentOf({ apiVersion, kind, metadata, ...rest }: KubeObject): string {
  return formatYaml({ apiVersion, kind, metadata }) + (Object.keys(rest).length > 0 ? formatYaml(rest) : '')
}

const yamlOf = (objects: readonly KubeObject[]): string => objects.map(documentOf).join('---\n')

function fileNameOf([first, ...others]: readonly KubeObject[]): string {
  const words = [first?.metadata.name?.slice(0, 100), others.length === 0 && first?.kind?.toLowerCase()]
  // RBAC's names can have any character.
  return `${words
    .filter(Boolean)
    .join('-')
    .replace(/^\W|[^\w.-]/g, '_')}.yaml`
}
