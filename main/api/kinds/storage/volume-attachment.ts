import type {
  VolumeAttachment,
  VolumeAttachmentSource,
  VolumeAttachmentSpec,
  VolumeError,
} from '../../generated/types.ts'
import { decodedEqual } from '../../machinery/equality.ts'
import {
  fieldForbidden,
  fieldInvalid,
  fieldIsImmutable,
  fieldPath,
  fieldRequired,
  fieldTooLong,
} from '../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../machinery/field-error.ts'
import { byteLength } from '../../machinery/go-text.ts'
import { internalForm } from '../../machinery/internal-form.ts'
import { inclusiveRangeError, isDns1123Subdomain } from '../../machinery/names.ts'
import { ageColumn, column, nameColumn } from '../columns.ts'
import { csiDriverNameErrors } from '../core/volume/volume-source-validation.ts'
import { inlineVolumeErrors } from '../core/volume/persistent-volume-validation.ts'
import { defaultVolumeSources } from '../core/volume/volume-defaults.ts'
import { defineKind } from '../kind.ts'
import { keepStatus, statusSubresource } from '../spec-and-status.ts'
import { mapSize } from './parameters-validation.ts'

const spec = 'io.k8s.api.storage.v1.VolumeAttachmentSpec'
const metadataBytesMax = 256 * 1024
const messageBytesMax = 1024

export const volumeAttachmentKind = defineKind<VolumeAttachment>({
  group: 'storage.k8s.io',
  version: 'v1',
  kind: 'VolumeAttachment',
  plural: 'volumeattachments',
  namespaced: false,
  schema: 'io.k8s.api.storage.v1.VolumeAttachment',
  storagePrefix: 'volumeattachments',
  resetFields: { status: [['metadata'], ['spec']] },
  strategy: {
    validateName: isDns1123Subdomain,
    rechecksMetadata: 'as new',
    defaultPropagation: 'Background',
    returnsDeleted: true,
    // Defaulting runs before validation, so spec and source may be missing.
    defaults({ spec }: { readonly spec?: Partial<VolumeAttachmentSpec> }) {
      const inline = spec?.source?.inlineVolumeSpec
      if (!inline) return
      defaultVolumeSources(inline)
    },
    prepareForCreate(attachment) {
      attachment.status = { attached: false }
    },
    prepareForUpdate: keepStatus,
    validate: (attachment) => [...validateAttachment(attachment), ...namesErrors(attachment)],
    validateUpdate: validateAttachmentUpdate,
  },
  subresources: [
    statusSubresource(validateAttachmentUpdate, ({ metadata }, { metadata: old }) => {
      for (const field of ['labels', 'annotations', 'finalizers', 'ownerReferences'] as const) {
        if (old[field] === undefined) delete metadata[field]
        else Object.assign(metadata, { [field]: old[field] })
      }
    }),
  ],
  columns: [
    nameColumn(),
    column('Attacher', [spec, 'attacher'], (attachment) => attachment.spec.attacher, { format: 'name' }),
    column(
      'PV',
      ['io.k8s.api.storage.v1.VolumeAttachmentSource', 'persistentVolumeName'],
      (attachment) => attachment.spec.source.persistentVolumeName ?? '',
    ),
    column('Node', [spec, 'nodeName'], (attachment) => attachment.spec.nodeName),
    column(
      'Attached',
      ['io.k8s.api.storage.v1.VolumeAttachmentStatus', 'attached'],
      (attachment) => attachment.status?.attached ?? false,
      { type: 'boolean' },
    ),
    ageColumn(),
  ],
  health({ metadata, status }) {
    const failure = status?.detachError ?? status?.attachError
    if (failure?.message) return { mark: 'failed', sentence: failure.message }
    if (metadata.deletionTimestamp) return { mark: 'terminating', sentence: 'detaching' }
    return status?.attached ? { mark: 'running', sentence: 'attached' } : { mark: 'pending', sentence: 'attaching' }
  },
  relations: ({ spec: { attacher, nodeName, source } }) => [
    { role: 'node', group: '', kind: 'Node', name: nodeName },
    ...(source.persistentVolumeName
      ? [{ role: 'volume', group: '', kind: 'PersistentVolume', name: source.persistentVolumeName }]
      : []),
    { role: 'driver', group: 'storage.k8s.io', kind: 'CSIDriver', name: attacher },
  ],
})

function validateAttachment({ spec: it, status }: VolumeAttachment): FieldError[] {
  const at = fieldPath('spec')
  const errors: FieldError[] = it.attacher ? [] : [fieldRequired(at.child('attacher'))]
  errors.push(...sourceErrors(it.source ?? {}, at.child('source')))
  for (const message of isDns1123Subdomain(it.nodeName ?? ''))
    errors.push(fieldInvalid(at.child('nodeName'), it.nodeName ?? '', message))
  const statusPath = fieldPath('status')
  if (mapSize(status?.attachmentMetadata) > metadataBytesMax)
    errors.push(fieldTooLong(statusPath.child('attachmentMetadata'), metadataBytesMax))
  return [
    ...errors,
    ...failureErrors(status?.attachError, statusPath.child('attachError')),
    ...failureErrors(status?.detachError, statusPath.child('detachError')),
  ]
}

function sourceErrors({ inlineVolumeSpec, persistentVolumeName }: VolumeAttachmentSource, at: FieldPath): FieldError[] {
  const one = 'must specify exactly one of inlineVolumeSpec and persistentVolumeName'
  if (inlineVolumeSpec)
    return persistentVolumeName === undefined
      ? inlineVolumeErrors(inlineVolumeSpec, at.child('inlineVolumeSpec'))
      : [fieldForbidden(at, one)]
  if (persistentVolumeName === undefined) return [fieldRequired(at, one)]
  return persistentVolumeName === ''
    ? [fieldRequired(at.child('persistentVolumeName'), 'must specify non empty persistentVolumeName')]
    : []
}

function failureErrors(failure: VolumeError | undefined, at: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  // Upstream's message shows the metadata limit here.
  if (byteLength(failure?.message ?? '') > messageBytesMax)
    errors.push(fieldTooLong(at.child('message'), metadataBytesMax))
  if ((failure?.errorCode ?? 0) < 0)
    errors.push(fieldInvalid(at.child('errorCode'), failure?.errorCode, inclusiveRangeError(0, 2147483647)))
  return errors
}

/** Checks that upstream applies only to v1. */
function namesErrors({ spec: { attacher, source } }: VolumeAttachment): FieldError[] {
  const name = source.persistentVolumeName
  return [
    ...(attacher ? csiDriverNameErrors(attacher, fieldPath('spec.attacher')) : []),
    ...(name === undefined
      ? []
      : isDns1123Subdomain(name).map((message) => fieldInvalid('spec.source.persistentVolumeName', name, message))),
  ]
}

function validateAttachmentUpdate(attachment: VolumeAttachment, old: VolumeAttachment): FieldError[] {
  const errors = [...validateAttachment(attachment), ...namesErrors(attachment)]
  if (!decodedEqual(attachment.spec, old.spec))
    errors.push(
      fieldInvalid(fieldPath('spec'), internalForm(attachment.spec, 'storage.VolumeAttachmentSpec'), fieldIsImmutable),
    )
  return errors
}
