import { definitionOf } from '../common/built-in-schema.ts'
import type { JsonObject } from '../../api/machinery/json-value.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import { CliError } from '../common/cli-error.ts'
import type { CommandContext } from './command.ts'

/** Applies --overrides to the object, with the patch type from --override-type. */
export async function overridden({ flags }: CommandContext, object: KubeObject): Promise<KubeObject> {
  const text = flags.text('overrides')
  if (!text) return object
  const type = flags.text('override-type')
  const patch = (await import('../../api/machinery/codec/yaml.ts')).parseYaml(text, 'last wins')
  if (type === 'json') return (await import('../../api/machinery/json-patch.ts')).applyJsonPatch(object, patch)
  if (type === 'merge')
    return (await import('../../api/machinery/merge-patch.ts')).applyMergePatch(object, patch) as KubeObject
  if (type !== 'strategic') throw new CliError(`invalid override type: ${type}`)
  const { applyStrategicMergePatch } = await import('../../api/machinery/strategic-merge-patch.ts')
  const definition = definitionOf(object.apiVersion!, object.kind!)!
  return applyStrategicMergePatch(
    object as unknown as JsonObject,
    patch as JsonObject,
    definition,
  ) as unknown as KubeObject
}
