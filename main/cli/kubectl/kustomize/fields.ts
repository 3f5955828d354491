/** The fields of a kustomization file, as kustomize 5 declares them. */
import { isObject } from '../../../api/machinery/json-value.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { CliError } from '../../common/cli-error.ts'

/** The fields of a mapping, or of each mapping in a list. */
interface Fields {
  readonly [name: string]: Fields | 'any' | 'refused'
}

const all = (names: string, kind: 'any' | 'refused' = 'any'): Fields =>
  Object.fromEntries(names.split(/\s+/).map((name) => [name, kind]))

const generatorOptions = all('labels annotations disableNameSuffixHash immutable')
const generator = { ...all('name namespace behavior literals files envs env'), options: generatorOptions }
const image = all('name newName newTag tagSuffix digest')
const patch: Fields = {
  ...all('path patch'),
  target: all('group version kind name namespace labelSelector annotationSelector'),
  options: all('allowNameChange allowKindChange', 'refused'),
}

const kustomizationFields: Fields = {
  ...all(`apiVersion kind metadata resources bases components namespace namePrefix nameSuffix commonLabels
    commonAnnotations patchesStrategicMerge`),
  ...all(
    `replacements generators transformers validators crds openapi helmCharts helmGlobals helmChartInflationGenerator
    configurations buildMetadata imageTags`,
    'refused',
  ),
  labels: { ...all('pairs includeSelectors includeTemplates'), fields: 'refused' },
  images: image,
  replicas: all('name count'),
  patches: patch,
  patchesJson6902: patch,
  configMapGenerator: generator,
  secretGenerator: { ...generator, type: 'any' },
  generatorOptions,
  sortOptions: { order: 'any', legacySortOptions: 'refused' },
  vars: { name: 'any', objref: all('apiVersion group version kind name namespace'), fieldref: all('fieldPath') },
}

const isUnset = (value: unknown): boolean => !value || (typeof value === 'object' && Object.keys(value).length === 0)

/** Returns the value with its fields' declared names, since Go's JSON decoder ignores case. Throws for other fields. */
export function checkedFields(value: unknown, fields = kustomizationFields, above = ''): unknown {
  if (Array.isArray(value)) return value.map((item) => checkedFields(item, fields, above))
  if (!isObject(value)) return value
  const entries = Object.entries(value).map(([key, each]) => {
    const [name, kind] = Object.entries(fields).find(([field]) => field.toLowerCase() === key.toLowerCase()) ?? []
    if (!kind) throw new CliError(`invalid Kustomization: json: unknown field ${JSON.stringify(key)}`)
    if (kind === 'refused' && !isUnset(each))
      throw new NotSimulatedError(`the kustomization field ${above}${name}`, 'the build fails; use the real kubectl', {
        manual: 'differences.md#built-in-kubectl',
      })
    return [name, typeof kind === 'string' ? each : checkedFields(each, kind, `${above}${name}.`)]
  })
  return Object.fromEntries(entries)
}
