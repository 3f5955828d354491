/** Adapts a version of a CustomResourceDefinition to a kind that the generic registry can serve. */
import type {
  CustomResourceDefinition,
  CustomResourceDefinitionVersion,
  CustomResourceSubresourceScale,
} from '../../../api/generated/types.ts'
import { isCrdConditionTrue } from '../../../api/kinds/apiextensions/conditions.ts'
import { uncorrelated } from '../../../api/kinds/apiextensions/schema/correlation.ts'
import type { Old } from '../../../api/kinds/apiextensions/schema/correlation.ts'
import { defaulted } from '../../../api/kinds/apiextensions/schema/defaulting.ts'
import { validateListTypes } from '../../../api/kinds/apiextensions/schema/list-types.ts'
import {
  coercedEmbedded,
  coercedMetadata,
  validateEmbedded,
} from '../../../api/kinds/apiextensions/schema/object-meta.ts'
import { pruned } from '../../../api/kinds/apiextensions/schema/prune.ts'
import { RuleBudget, validateRules } from '../../../api/kinds/apiextensions/schema/rules.ts'
import { someSchema } from '../../../api/kinds/apiextensions/schema/structural.ts'
import type { Schema } from '../../../api/kinds/apiextensions/schema/structural.ts'
import { validateValue } from '../../../api/kinds/apiextensions/schema/value-validation.ts'
import { defineKind } from '../../../api/kinds/kind.ts'
import type { Kind, Strategy, Subresource, Verb } from '../../../api/kinds/kind.ts'
import { placeholderOperatorNotes, type OperatorSearch } from './placeholder-operators.ts'
import { extensionNotes, isExtensionGroup } from '../../../api/kinds/routing-extensions.ts'
import { isRewritten } from '../../../api/kinds/spec-and-status.ts'
import { goText } from '../../../api/machinery/codec/unstructured.ts'
import { fieldInvalid } from '../../../api/machinery/field-error.ts'
import type { FieldError } from '../../../api/machinery/field-error.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import { isObject } from '../../../api/machinery/json-value.ts'
import type { JsonObject } from '../../../api/machinery/json-value.ts'
import { isDns1123Subdomain, isQualifiedName } from '../../../api/machinery/names.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { customDefinitionName } from '../../../api/machinery/openapi/kind.ts'
import { customColumns } from './columns.ts'
import type { Conversion } from './conversion.ts'
import { findJsonPath, parseJsonPath } from './json-path.ts'
import { compareVersions } from '../discovery/discovery.ts'

const preservesAll = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } as Schema
const verbs: readonly Verb[] = ['delete', 'deletecollection', 'get', 'list', 'patch', 'create', 'update', 'watch']
const verbsWhileTerminating: readonly Verb[] = ['delete', 'deletecollection', 'get', 'list', 'watch']

type Custom = KubeObject & { status?: unknown; spec?: unknown }

/** The etcd key prefix of a CRD's objects. */
export function storagePrefixOf(crd: CustomResourceDefinition): string {
  return `${crd.spec.group}/${crd.spec.names.plural}`
}

/** Recommends the newest later version that is served and not deprecated. */
function defaultWarning({ spec: { group, names, versions } }: CustomResourceDefinition, version: string): string {
  const [successor] = versions
    .filter(({ name, served, deprecated }) => served && !deprecated && compareVersions(name, version) < 0)
    .map(({ name }) => name)
    .sort(compareVersions)
  const warning = `${group}/${version} ${names.kind} is deprecated`
  return successor ? `${warning}; use ${group}/${successor} ${names.kind}` : warning
}

/** Builds the kind for one served version. */
export function customKind(
  crd: CustomResourceDefinition,
  version: CustomResourceDefinitionVersion,
  conversion: Conversion,
  operators?: OperatorSearch,
): Kind {
  const { group } = crd.spec
  const names = crd.status!.acceptedNames!
  const schema = crd.spec.preserveUnknownFields ? preservesAll : (version.schema?.openAPIV3Schema ?? preservesAll)
  const apiVersion = `${group}/${version.name}`
  const terminating = isCrdConditionTrue(crd, 'Terminating')
  const hasStatus = version.subresources?.status !== undefined
  const form = (object: KubeObject): KubeObject => defaulted(pruned(object, schema, true), schema)
  const { deprecated, deprecationWarning } = version
  const operatorNotes = operators && placeholderOperatorNotes(operators, { group, ...names })
  return defineKind<Custom>({
    group,
    version: version.name,
    kind: names.kind,
    plural: names.plural,
    singular: names.singular ?? '',
    shortNames: names.shortNames ?? [],
    categories: names.categories ?? [],
    namespaced: crd.spec.scope === 'Namespaced',
    schema: customDefinitionName({ group, version: version.name, kind: names.kind }),
    storagePrefix: storagePrefixOf(crd),
    verbs,
    strategy: {
      ...strategyOf(schema, hasStatus, version),
      notSimulated(object, old) {
        if (!isRewritten(object, old)) return []
        if (isExtensionGroup(group)) return extensionNotes(group, names.kind, object.spec)
        return operatorNotes?.(object) ?? []
      },
    },
    subresources: subresourcesOf(schema, version),
    columns: customColumns(version.additionalPrinterColumns),
    selectableFields: Object.fromEntries(
      (version.selectableFields ?? []).map(({ jsonPath }) => [jsonPath.replace(/^\./, ''), textAt(jsonPath)]),
    ),
    ...(deprecated ? { deprecation: deprecationWarning ?? defaultWarning(crd, version.name) } : {}),
    health(object) {
      const ready = (
        object.status as { conditions?: { type?: string; status?: string; message?: string }[] } | undefined
      )?.conditions?.find?.((each) => each.type === 'Ready')
      if (object.metadata.deletionTimestamp) return { mark: 'terminating', sentence: 'it is being deleted' }
      if (ready?.status === 'True') return { mark: 'running', sentence: ready.message || 'it is ready' }
      return ready
        ? { mark: 'pending', sentence: ready.message || 'it is not ready' }
        : { mark: 'running', sentence: 'exists' }
    },
    custom: {
      structural: publishedOf(schema, version),
      storedApiVersion: conversion.storedApiVersion,
      decode(value, isApplied) {
        const unknown: string[] = []
        const object = coercedEmbedded(pruned(coercedMetadata(value, unknown), schema, true, unknown), schema, unknown)
        return { object: defaulted(object, schema, isApplied), unknownFields: unknown }
      },
      fromStored: (object) => form(conversion.fromStored(object, apiVersion)),
      toStored: (object) => conversion.toStored(object),
      ...(conversion.prepareFromStored
        ? { prepareFromStored: (objects: readonly KubeObject[]) => conversion.prepareFromStored!(objects, apiVersion) }
        : {}),
      ...(conversion.prepareToStored
        ? { prepareToStored: (object: KubeObject) => conversion.prepareToStored!(object) }
        : {}),
      ...(terminating ? { advertisedVerbs: verbsWhileTerminating } : {}),
      rejectionReason: (verb) =>
        terminating && verb === 'create'
          ? 'create not allowed while custom resource definition is terminating'
          : undefined,
    },
  }) as unknown as Kind
}

/** The schema to publish in OpenAPI, including the selectable fields. */
function publishedOf(schema: Schema, { selectableFields }: CustomResourceDefinitionVersion): JsonObject {
  const published = schema as unknown as JsonObject
  if (!selectableFields || selectableFields.length === 0) return published
  return {
    ...published,
    'x-kubernetes-selectable-fields': selectableFields.map(({ jsonPath }) => ({
      fieldPath: jsonPath.replace(/^\./, ''),
    })),
  }
}

function strategyOf(schema: Schema, hasStatus: boolean, version: CustomResourceDefinitionVersion): Strategy<Custom> {
  // Warnings from ratcheted rules are sent only once validation has passed.
  let warnings: string[] = []
  const scale = version.subresources?.scale
  const validateObject = (object: Custom, old: Custom | undefined): FieldError[] => {
    warnings = []
    return validateCustom(object, schema, scale, old, (text) => warnings.push(text))
  }
  return {
    validateName: isDns1123Subdomain,
    allowUnconditionalUpdate: false,
    anyFinalizer: true,
    defaultPropagation: 'Background',
    defaults(object) {
      const next = defaulted(object, schema, true)
      if (next === object) return
      for (const key of Object.keys(object)) if (!(key in next)) delete (object as unknown as JsonObject)[key]
      Object.assign(object, next)
    },
    prepareForCreate(object) {
      if (hasStatus) delete object.status
    },
    prepareForUpdate(object, old) {
      if (!hasStatus) return
      if (old.status === undefined) delete object.status
      else object.status = old.status
    },
    generationOf(object) {
      const { metadata: _metadata, apiVersion: _apiVersion, kind: _kind, ...rest } = object as unknown as JsonObject
      if (hasStatus) delete rest['status']
      return rest
    },
    validate: (object) => validateObject(object, undefined),
    validateUpdate: (object, old) => validateObject(object, old),
    warnings: (object, old) => [
      ...warnings,
      ...finalizerWarnings(object.metadata.finalizers, old?.metadata.finalizers),
    ],
  }
}

const standardFinalizers = new Set(['kubernetes', 'orphan', 'foregroundDeletion'])

/** Custom resources accept any finalizer name, but unqualified names get a warning because they can collide. */
function finalizerWarnings(finalizers: readonly string[] = [], old: readonly string[] = []): string[] {
  const added = [...new Set(finalizers)].filter((name) => !old.includes(name)).sort()
  return added.flatMap((name) => {
    const texts = isQualifiedName(name).map((problem) => `metadata.finalizers: ${quote(name)}: ${problem}`)
    if (name.includes('/') || standardFinalizers.has(name)) return texts
    return [
      ...texts,
      `metadata.finalizers: ${quote(name)}: prefer a domain-qualified finalizer name ${name.includes('.') ? 'including a path (/) ' : ''}to avoid accidental conflicts with other finalizer writers`,
    ]
  })
}

/** Error types that skip CEL rule evaluation, because rules assume correct types, required fields and size limits. */
const blocking = new Set<FieldError['type']>([
  'FieldValueNotSupported',
  'FieldValueRequired',
  'FieldValueTooLong',
  'FieldValueTooMany',
  'FieldValueTypeInvalid',
])
const notChecked = fieldInvalid(
  '<nil>',
  null,
  'some validation rules were not checked because the object was invalid; correct the existing errors to complete validation',
)

function validateCustom(
  object: Custom,
  schema: Schema,
  scale: CustomResourceSubresourceScale | undefined,
  old: Custom | undefined,
  onWarning: (text: string) => void,
): FieldError[] {
  const before: Old = old ?? uncorrelated
  const errors = [
    ...validateValue(object, schema, '', before),
    ...(scale ? replicasProblems(object, scale) : []),
    ...validateEmbedded(object, schema),
    ...validateListTypes(object, schema, before),
  ]
  if (!hasRules(schema)) return errors
  if (errors.some(({ type }) => blocking.has(type))) return [...errors, notChecked]
  errors.push(
    ...validateRules(object, schema, {
      path: undefined,
      isRoot: true,
      old: before,
      budget: new RuleBudget(),
      onWarning,
    }),
  )
  return errors
}

const ruled = new WeakMap<Schema, boolean>()

function hasRules(schema: Schema): boolean {
  let known = ruled.get(schema)
  if (known === undefined)
    ruled.set(schema, (known = someSchema(schema, (each) => (each['x-kubernetes-validations']?.length ?? 0) > 0)))
  return known
}

const int32Max = 2_147_483_647

/** Validates the types of the fields that the scale subresource exposes. */
function replicasProblems(
  object: Custom,
  { specReplicasPath, statusReplicasPath, labelSelectorPath }: CustomResourceSubresourceScale,
): FieldError[] {
  const errors: FieldError[] = []
  for (const path of [specReplicasPath, statusReplicasPath]) {
    const { value, problem } = accessed(
      object,
      path,
      (each) => typeof each === 'number' && Number.isInteger(each),
      'int64',
    )
    if (problem !== undefined) errors.push(fieldInvalid(path, 0, problem))
    else if ((value as number) < 0) errors.push(fieldInvalid(path, value, 'should be a non-negative integer'))
    else if ((value as number) > int32Max)
      errors.push(fieldInvalid(path, value, `should be less than or equal to ${int32Max}`))
  }
  if (labelSelectorPath) {
    const { problem } = accessed(object, labelSelectorPath, (each) => typeof each === 'string', 'string')
    if (problem !== undefined) errors.push(fieldInvalid(labelSelectorPath, '', problem))
  }
  return errors
}

/** Returns the value at a dotted path, or an error message if it has the wrong type. */
function accessed(
  object: unknown,
  path: string,
  isRight: (value: unknown) => boolean,
  type: string,
): { readonly value?: unknown; readonly problem?: string } {
  const steps = path.replace(/^\./, '').split('.')
  let value = object
  const wrong = (count: number, wanted: string): { problem: string } => ({
    problem: `.${steps.slice(0, count).join('.')} accessor error: ${goText(value)} is of the type ${goTypeOf(value)}, expected ${wanted}`,
  })
  for (const [index, step] of steps.entries()) {
    if (value === undefined || value === null) return {}
    if (!isObject(value)) return wrong(index + 1, 'map[string]interface{}')
    if (value[step] === undefined) return {}
    value = value[step]
  }
  return isRight(value) ? { value } : wrong(steps.length, type)
}

function goTypeOf(value: unknown): string {
  if (value === null) return '<nil>'
  if (typeof value === 'number') return Number.isInteger(value) ? 'int64' : 'float64'
  if (typeof value === 'boolean') return 'bool'
  return Array.isArray(value) ? '[]interface {}' : isObject(value) ? 'map[string]interface {}' : typeof value
}

function subresourcesOf(schema: Schema, version: CustomResourceDefinitionVersion): Subresource<Custom>[] {
  const subresources: Subresource<Custom>[] = []
  const scale = version.subresources?.scale
  if (version.subresources?.status) {
    subresources.push({
      type: 'status',
      // Take only the status and the managed fields from the new object.
      prepareForUpdate(object, old) {
        const { status } = object
        const { managedFields } = object.metadata
        for (const key of Object.keys(object)) delete (object as unknown as JsonObject)[key]
        Object.assign(object, old, { metadata: { ...old.metadata } })
        if (managedFields) object.metadata.managedFields = managedFields
        else delete object.metadata.managedFields
        if (status === undefined) delete object.status
        else object.status = status
      },
      validateUpdate: (object, old) => validateCustom(object, schema, scale, old, () => undefined),
    })
  }
  if (scale) {
    const selector = scale.labelSelectorPath ? textAt(scale.labelSelectorPath) : (): string => ''
    subresources.push({
      type: 'scale',
      specReplicas: scale.specReplicasPath,
      statusReplicas: scale.statusReplicasPath,
      requires: scale.specReplicasPath,
      selector,
    })
  }
  return subresources
}

/** Returns a getter for the value at a path as a string, or '' if it is missing. */
function textAt(jsonPath: string): (object: KubeObject) => string {
  const path = parseJsonPath(jsonPath) ?? []
  return (object) => {
    const [value] = findJsonPath(path, object)
    return value === undefined || value === null
      ? ''
      : typeof value === 'object'
        ? JSON.stringify(value)
        : String(value as string | number | boolean)
  }
}
