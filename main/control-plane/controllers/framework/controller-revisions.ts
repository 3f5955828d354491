import type { ApiClient } from '../../../api/client/contract.ts'
import type { ControllerRevision } from '../../../api/generated/types.ts'
import { controllerRevisionKind } from '../../../api/kinds/apps/controller-revision.ts'
import { semanticEqual } from '../../../api/machinery/equality.ts'
import { compareBytes } from '../../../api/machinery/go-text.ts'
import { canonicalJson } from '../../../api/machinery/hash.ts'
import { controllerReference, type KubeObject } from '../../../api/machinery/object.ts'
import { isNotFound } from '../../../api/machinery/status-error.ts'
import { counted } from '../../../api/client/loop/wording.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'

/** The maximum length of the name before the hash suffix. */
const nameLengthMax = 223

/** Builds a ControllerRevision for `data`, with the hash in its name and in the label `hashLabel`. */
export function revisionOf(
  owner: KubeObject,
  labels: Readonly<Record<string, string>> | undefined,
  hashLabel: string,
  hash: string,
  revision: number,
  data: unknown,
): ControllerRevision {
  const { name, namespace, annotations } = owner.metadata
  return {
    apiVersion: 'apps/v1',
    kind: 'ControllerRevision',
    metadata: {
      name: `${name.slice(0, nameLengthMax)}-${hash}`,
      namespace: namespace ?? '',
      labels: { ...labels, [hashLabel]: hash },
      ...(annotations ? { annotations: { ...annotations } } : {}),
      ownerReferences: [controllerReference(owner)],
    },
    // Clients compare it byte by byte.
    data: JSON.parse(canonicalJson(data)) as unknown,
    revision,
  }
}

/** Oldest first. */
export function sortedRevisions(revisions: readonly ControllerRevision[]): ControllerRevision[] {
  return [...revisions].sort((a, b) => a.revision - b.revision || compareBytes(a.metadata.name, b.metadata.name))
}

/** The newest revision with this data. */
export function matchingRevision(
  revisions: readonly ControllerRevision[],
  data: unknown,
): ControllerRevision | undefined {
  return sortedRevisions(revisions)
    .reverse()
    .find((revision) => semanticEqual(revision.data, data))
}

/** Ignores NotFound errors. */
export async function deleteRevisions(client: ApiClient, revisions: readonly ControllerRevision[]): Promise<void> {
  for (const { metadata } of revisions) {
    await client.delete(controllerRevisionKind, metadata.name, metadata.namespace).catch((error: unknown) => {
      if (!isNotFound(error)) throw error
    })
  }
}

export const newRevisionReason = (revision: number): string => `the current pod template becomes revision ${revision}`

export const historyLimitReason = (limit: number, oldCount: number): Prose =>
  prose`${code('revisionHistoryLimit')} is ${limit}, and ${counted(oldCount, 'old revision')} ${oldCount === 1 ? 'exists' : 'exist'}`
