import { isBookkeeping } from '../../../api/machinery/object-changes.ts'
import type { FieldPath } from '../../objects/field-path.ts'

const ofDeletion = /^(deletionTimestamp|deletionGracePeriodSeconds)$/
const ofRevisions = /^(deployment\.kubernetes\.io\/|deprecated\.daemonset\.)/

export const jobUidLabels: readonly string[] = ['controller-uid', 'batch.kubernetes.io/controller-uid']
export const jobNameLabels: readonly string[] = ['job-name', 'batch.kubernetes.io/job-name']

/** Whether the cluster or kubectl writes this field. The whole path decides: a user's key can have any name. */
export function isGenerated(path: FieldPath): boolean {
  const [section, field = '', key = ''] = path.map(String)
  if (section !== 'metadata') return section === 'status'
  if (isBookkeeping(path.slice(0, field === 'annotations' ? 3 : 2))) return true
  return field === 'annotations' ? ofRevisions.test(key) : ofDeletion.test(field)
}

/** Whether this is where the API server puts a Job's own labels. */
export function holdsJobLabels(path: FieldPath): boolean {
  return ['metadata/labels', 'spec/selector/matchLabels', 'spec/template/metadata/labels'].includes(path.join('/'))
}
