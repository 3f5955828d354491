import type { CopyNote } from '../../../../preload/contract/remote.ts'
import type { ImageSpec } from '../../../cluster/spec/image-spec.ts'
import { PlaceholderImages } from '../../../cluster/spec/placeholder-images.ts'
import { Redactor } from '../../redaction/redact.ts'
import { subjectOf, type Manifest } from './kinds.ts'
import { makePortable } from './portable.ts'
import type { NamespaceContents } from './read-namespace.ts'
import { requiredSecrets } from './secrets.ts'

export interface CopyPlan {
  readonly objects: Manifest[]
  readonly images: readonly ImageSpec[]
  readonly changed: CopyNote[]
  readonly skipped: CopyNote[]
}

/** The source cluster's bookkeeping. */
const droppedAnnotations = /^(deployment|pv|volume|volume\.beta)\.kubernetes\.io\//

/** Decides what the lab gets, without I/O. */
export function planCopy(namespace: string, contents: NamespaceContents): CopyPlan {
  const objects: Manifest[] = []
  const changed: CopyNote[] = []
  const skipped = [...contents.skipped]
  const images = new PlaceholderImages()
  // The `view` role cannot list Secrets.
  const areSecretsHidden = skipped.some(({ subject }) => subject === 'Secret')
  const redactor = new Redactor(
    contents.objects.filter((object) => !isRecord(object)),
    areSecretsHidden,
  )
  const uids = new Set(contents.objects.map(({ metadata }) => metadata.uid))

  for (const original of contents.objects) {
    const subject = subjectOf(original)
    const reason = reasonToSkip(original, namespace, uids)
    if (reason) {
      skipped.push({ subject, reason })
      continue
    }
    const notes = new Set<string>()
    const { status: _status, metadata, ...rest } = original
    const { name, labels } = metadata
    const annotations = Object.entries(metadata.annotations ?? {}).filter(([key]) => !droppedAnnotations.test(key))
    const kept: Manifest = { ...rest, metadata: { name, labels, annotations: Object.fromEntries(annotations) } }
    const { object, fields } = redactor.redact(kept)
    for (const field of fields) notes.add(`Left out the real value of ${field}`)
    for (const { kind } of metadata.ownerReferences ?? []) notes.add(`No longer owned by its ${kind}`)
    makePortable(object, images, (note) => notes.add(note))
    objects.push(object)
    for (const note of notes) changed.push({ subject, reason: note })
  }

  // Pods do not start without their Secrets.
  if (areSecretsHidden)
    for (const [name, keys] of requiredSecrets(objects)) {
      const data = Object.fromEntries(keys.map((key) => [key, btoa('unknown value')]))
      objects.unshift(redactor.redact({ apiVersion: 'v1', kind: 'Secret', metadata: { name }, data }).object)
      changed.push({ subject: `Secret/${name}`, reason: 'Not readable: created with the keys that workloads name' })
    }
  return { objects, images: images.specs(), changed, skipped }
}

const isRecord = ({ kind, metadata, type }: Manifest): boolean =>
  type === 'helm.sh/release.v1' || (kind === 'ConfigMap' && metadata.labels?.owner === 'helm')

function reasonToSkip(object: Manifest, namespace: string, uids: ReadonlySet<string | undefined>): string | undefined {
  const { kind, metadata, status, type } = object
  const subject = subjectOf(object)
  if (metadata.deletionTimestamp) return 'Being deleted'
  const isControlled = metadata.ownerReferences?.some(({ uid, controller }) => controller && uids.has(uid))
  if (isControlled && ['Pod', 'ReplicaSet', 'Job', 'PersistentVolumeClaim'].includes(kind))
    return 'Left to its controller'
  if (subject === 'ConfigMap/kube-root-ca.crt' || (subject === 'Service/kubernetes' && namespace === 'default'))
    return 'The lab has its own'
  if (type === 'kubernetes.io/service-account-token') return 'A token for the real cluster'
  if (isRecord(object)) return 'A Helm release record, which can contain Secret values'
  const conditions = status?.conditions?.filter((each) => each.status === 'True').map((each) => each.type) ?? []
  const states = kind === 'Job' ? conditions : [status?.phase ?? '']
  return states.some((state) => ['Complete', 'Succeeded', 'Failed'].includes(state)) ? 'Already finished' : undefined
}
