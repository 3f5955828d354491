/** The fields of a kustomization file, as kustomize 5 declares them. */
import { isObject } from '../../../api/machinery/json-value.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { CliError } from '../../common/cli-error.ts'
import { configuredFields } from './field-specs.ts'

type Leaf = 'any' | 'refused' | 'string' | 'number' | 'boolean'

/** The fields of a mapping, or of each mapping in a list. A type in brackets must be a list. */
interface Fields {
  readonly [name: string]: Type
}

type Type = Fields | Leaf | [Fields | Leaf]

const all = (names: string, kind: Type = 'any'): Fields =>
  Object.fromEntries(names.split(/\s+/).map((name) => [name, kind]))

const generatorOptions = all('labels annotations disableNameSuffixHash immutable')
const generator = { ...all('name namespace behavior literals files envs env'), options: generatorOptions }
const imageFields = 'name newName newTag tagSuffix digest'
const selector = all('group version kind name namespace labelSelector annotationSelector')
const patch: Fields = {
  ...all('path patch'),
  target: selector,
  options: all('allowNameChange allowKindChange', 'refused'),
}

const fieldSpec: Fields = { ...all('group version kind path', 'string'), create: 'boolean' }
const options: Fields = { delimiter: 'string', index: 'number', create: 'boolean', encoding: 'string' }

export const replacementFields: Fields = {
  path: 'string',
  sourceValue: 'any',
  source: { ...all('group version kind name namespace fieldPath', 'string'), options },
  targets: [{ select: selector, reject: [selector], fieldPaths: ['string'], options }],
}

export const configurationFields: Fields = {
  ...all(configuredFields.join(' '), [fieldSpec]),
  nameReference: [{ ...all('group version kind', 'string'), fieldSpecs: [fieldSpec] }],
}

export const transformerFields: Fields = {
  ...patch,
  ...all('prefix suffix labels annotations'),
  ...all('path patch jsonOp patches setRoleBindingSubjects', 'string'),
  unsetOnly: 'boolean',
  paths: ['string'],
  imageTag: all(imageFields),
  replica: all('name count'),
  fieldSpecs: [fieldSpec],
  replacements: [replacementFields],
}

const kustomizationFields: Fields = {
  ...all('apiVersion kind metadata resources bases components commonLabels commonAnnotations patchesStrategicMerge'),
  ...all('namespace namePrefix nameSuffix', 'string'),
  ...all(
    `generators validators crds openapi helmCharts helmGlobals helmChartInflationGenerator
    buildMetadata imageTags`,
    'refused',
  ),
  labels: { ...all('pairs includeSelectors includeTemplates'), fields: [fieldSpec] },
  ...all('transformers configurations', ['string']),
  replacements: [replacementFields],
  images: all(imageFields, 'string'),
  replicas: { name: 'string', count: 'number' },
  patches: patch,
  patchesJson6902: patch,
  configMapGenerator: generator,
  secretGenerator: { ...generator, type: 'any' },
  generatorOptions,
  sortOptions: { order: 'any', legacySortOptions: 'refused' },
  vars: { name: 'any', objref: all('apiVersion group version kind name namespace'), fieldref: all('fieldPath') },
}

const isUnset = (value: unknown): boolean => !value || (typeof value === 'object' && Object.keys(value).length === 0)

export const notSimulated = (feature: string): NotSimulatedError =>
  new NotSimulatedError(feature, 'the build fails; use the real kubectl', { manual: 'differences.md#built-in-kubectl' })

/** Returns the value with its fields' declared names and without nulls, as Go's JSON decoder reads it. */
export function checkedFields(
  value: unknown,
  type: Type = kustomizationFields,
  above = '',
  unknown: 'refused' | 'dropped' = 'refused',
): unknown {
  const field = above.slice(0, -1)
  const mismatch = (expected: string): CliError => new CliError(`invalid Kustomization: ${field} must be a ${expected}`)
  if (type === 'refused' && !isUnset(value)) throw notSimulated(`the kustomization field ${field}`)
  if (type === 'any' || type === 'refused') return value
  if (typeof type === 'string') {
    if (typeof value !== type) throw mismatch(type)
    return value
  }
  if (Array.isArray(value))
    return value.map((item) => checkedFields(item, Array.isArray(type) ? type[0] : type, above, unknown))
  if (Array.isArray(type)) throw mismatch('list')
  if (value === null) return {}
  if (!isObject(value)) throw mismatch('mapping')
  const entries = Object.entries(value).flatMap(([key, each]) => {
    const [name, inner] = Object.entries(type).find(([known]) => known.toLowerCase() === key.toLowerCase()) ?? []
    if (inner) return [[name, each === null ? undefined : checkedFields(each, inner, `${above}${name}.`, unknown)]]
    if (unknown === 'dropped') return []
    throw new CliError(`invalid Kustomization: json: unknown field ${JSON.stringify(key)}`)
  })
  return Object.fromEntries(entries)
}
