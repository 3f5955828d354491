import { isObject, type JsonObject } from '../../../api/machinery/json-value.ts'
import { CliError } from '../../common/cli-error.ts'
import { changeFields, hasGvk, specsOf, type Configuration, type FieldSpec } from './field-specs.ts'
import { checkedFields, notSimulated, replacementFields, transformerFields } from './fields.ts'
import { changeImages, type ImageChange } from './images.ts'
import type { Kustomization } from './kustomization.ts'
import { addAnnotations, addLabels, addPairs } from './labels.ts'
import { addAffixes, namespaceSpecs, setNamespace, type NamespaceOptions } from './names.ts'
import type { Patch } from './patches.ts'
import { applyReplacement, type Replacement } from './replacements.ts'
import { identitiesOf, kindOf, metadataOf, typeText, type Resource } from './resource.ts'

/** The objects of one kustomization, and access to its files. */
export interface Transformation {
  readonly resources: Resource[]
  patch(patch: Patch): Promise<void>
  /** `entry` is a file or the patch itself. */
  strategicMerge(entry: string): Promise<void>
  readYaml(path: string): unknown
  pace(): Promise<void>
}

/** The configuration of any built-in transformer. */
interface Transformer extends Patch, NamespaceOptions {
  readonly fieldSpecs?: readonly FieldSpec[]
  readonly prefix?: string
  readonly suffix?: string
  readonly labels?: Readonly<Record<string, string>>
  readonly annotations?: Readonly<Record<string, string>>
  readonly imageTag?: ImageChange
  readonly replica?: { readonly name?: string; readonly count?: number }
  readonly jsonOp?: string
  readonly paths?: readonly string[]
  readonly patches?: string
  readonly replacements?: readonly Replacement[]
}

const replicaSpecs = ['Deployment', 'StatefulSet', 'ReplicaSet', 'ReplicationController'].map((kind) => ({
  kind,
  path: 'spec/replicas',
  create: true,
}))

/** Applies a kustomization's own fields, in kustomize's order. */
export async function applyFields(
  context: Transformation,
  kustomization: Kustomization,
  configurations: readonly Configuration[],
): Promise<void> {
  const { resources } = context
  const { namePrefix = '', nameSuffix = '', commonLabels = {}, commonAnnotations = {} } = kustomization
  const specs = (name: Parameters<typeof specsOf>[1]): FieldSpec[] => specsOf(configurations, name)
  // A configured field replaces the default one with its path, even if it is for fewer kinds.
  const withName = (others: FieldSpec[]): FieldSpec[] =>
    others.some(({ path }) => path === 'metadata/name') ? others : [{ path: 'metadata/name' }, ...others]
  for (const entry of kustomization.patchesStrategicMerge ?? []) await context.strategicMerge(entry)
  for (const patch of kustomization.patches ?? []) await context.patch(patch)
  setNamespace(resources, kustomization.namespace ?? '', [...namespaceSpecs, ...specs('namespace')])
  addAffixes(resources, namePrefix, '', withName(specs('namePrefix')))
  addAffixes(resources, '', nameSuffix, withName(specs('nameSuffix')))
  for (const { pairs = {}, includeSelectors = false, includeTemplates = false, fields = [] } of kustomization.labels ??
    []) {
    addLabels(resources, pairs, { selectors: includeSelectors, templates: includeTemplates })
    const included = includeSelectors ? specs('commonLabels') : includeTemplates ? specs('templateLabels') : []
    addPairs(resources, pairs, [...fields, ...specs('labels'), ...included])
  }
  addLabels(resources, commonLabels, { selectors: true, templates: true })
  addPairs(resources, commonLabels, specs('commonLabels'))
  addAnnotations(resources, commonAnnotations)
  addPairs(resources, commonAnnotations, specs('commonAnnotations'))
  for (const patch of kustomization.patchesJson6902 ?? []) await context.patch(patch)
  for (const replica of kustomization.replicas ?? [])
    setReplicas(resources, replica, [...replicaSpecs, ...specs('replicas')])
  changeImages(resources, kustomization.images ?? [], specs('images'))
  await replace(context, kustomization.replacements ?? [])
}

/** Applies an entry of `transformers`. It has no default fields. */
export async function applyTransformer(context: Transformation, object: JsonObject): Promise<void> {
  const { resources } = context
  const kind = kindOf(object)
  if (object.apiVersion !== 'builtin') throw notSimulated(`the kustomize plugin ${kind}`)
  const given = checkedFields(object, transformerFields, 'transformers.', 'dropped') as Transformer
  const { fieldSpecs = [], prefix = '', suffix = '', path, target } = given
  switch (kind) {
    case 'PrefixTransformer':
    case 'SuffixTransformer':
    case 'PrefixSuffixTransformer':
      if (!given.fieldSpecs) throw new CliError(`${kind} fails configuration: fieldSpecs is not expected to be nil`)
      return addAffixes(
        resources,
        kind.includes('Prefix') ? prefix : '',
        kind.includes('Suffix') ? suffix : '',
        fieldSpecs,
      )
    case 'NamespaceTransformer':
      return setNamespace(resources, metadataOf(object).namespace ?? '', fieldSpecs, given)
    case 'LabelTransformer':
      return addPairs(resources, given.labels ?? {}, fieldSpecs)
    case 'AnnotationsTransformer':
      return addPairs(resources, given.annotations ?? {}, fieldSpecs)
    case 'ImageTagTransformer':
      return changeImages(resources, given.imageTag ? [given.imageTag] : [], fieldSpecs)
    case 'ReplicaCountTransformer':
      return setReplicas(resources, given.replica ?? {}, fieldSpecs)
    case 'PatchTransformer':
      return context.patch(given)
    case 'PatchJson6902Transformer':
      return context.patch({ path, target, patch: given.jsonOp })
    case 'PatchStrategicMergeTransformer':
      for (const entry of given.paths ?? []) await context.strategicMerge(entry)
      return given.patches ? context.patch({ patch: given.patches }) : undefined
    case 'ReplacementTransformer':
      return replace(context, given.replacements ?? [])
    default:
      throw notSimulated(`the kustomize transformer ${kind}`)
  }
}

async function replace(context: Transformation, entries: readonly Replacement[]): Promise<void> {
  for (const entry of entries) {
    if (entry.path && (entry.source || entry.targets?.length))
      throw new CliError('cannot specify both path and inline replacement')
    const listed = entry.path ? checkedFields(context.readYaml(entry.path), replacementFields, 'replacements.') : entry
    for (const replacement of [listed].flat()) {
      if (!isObject(replacement))
        throw new CliError(`unsupported replacement type encountered within replacement path: ${entry.path}`)
      applyReplacement(context.resources, replacement)
      await context.pace()
    }
  }
}

function setReplicas(
  resources: readonly Resource[],
  { name = '', count = 0 }: NonNullable<Transformer['replica']>,
  specs: readonly FieldSpec[],
): void {
  const found = resources.filter(
    (resource) =>
      specs.some((spec) => hasGvk(resource.object, spec)) &&
      identitiesOf(resource).some((identity) => identity.name === name),
  )
  if (found.length === 0)
    throw new CliError(
      `resource with name ${name} does not match a config with the following GVK [${specs.map(({ kind }) => typeText({ kind })).join(' ')}]`,
    )
  for (const resource of found) changeFields(resource, specs, () => count)
}
