import { parseYaml } from '../../../api/machinery/codec/yaml.ts'
import { isMap } from '../../../api/machinery/go-template/values.ts'
import { pasteHint } from '../../../api/machinery/codec/paste-hint.ts'
import { valueAt } from '../values.ts'
import type { Hook } from './release.ts'

/** Helm's install order. Other kinds come last, in alphabetical order. */
const installOrder = `PriorityClass Namespace NetworkPolicy ResourceQuota LimitRange PodSecurityPolicy
  PodDisruptionBudget ServiceAccount Secret SecretList ConfigMap StorageClass PersistentVolume PersistentVolumeClaim
  CustomResourceDefinition ClusterRole ClusterRoleList ClusterRoleBinding ClusterRoleBindingList Role RoleList
  RoleBinding RoleBindingList Service DaemonSet Pod ReplicationController ReplicaSet Deployment HorizontalPodAutoscaler
  StatefulSet Job CronJob IngressClass Ingress APIService MutatingWebhookConfiguration
  ValidatingWebhookConfiguration`.split(/\s+/)
const hookEvent = /^((pre|post)-(install|delete|upgrade|rollback)|test)$/

export interface Manifest {
  /** The path of the template that produced it. */
  readonly path: string
  readonly kind: string
  readonly content: string
}

export const withSource = (path: string, content: string): string => `---\n# Source: ${path}\n${content}\n`

export function splitManifests(text: string): string[] {
  const parts = text.trimStart().split(/(?:^|\n)---\s*/)
  return parts
    .map((part, at) => (at < parts.length - 1 ? part.trim() : part.trimStart()))
    .filter((part) => part.trim() !== '')
}

function byKind<T extends { readonly kind: string }>(items: readonly T[]): T[] {
  const rank = ({ kind }: T): number => (installOrder.includes(kind) ? installOrder.indexOf(kind) : installOrder.length)
  return items.toSorted((a, b) => rank(a) - rank(b) || (a.kind < b.kind ? -1 : Number(a.kind > b.kind)))
}

/** Separates hooks from the release's own objects, each in install order. `parse` parses one document. */
export async function sortManifests(
  outputs: ReadonlyMap<string, string>,
  parse: (path: string, content: string) => Promise<unknown>,
): Promise<{ manifests: Manifest[]; hooks: Hook[] }> {
  const manifests: Manifest[] = []
  const hooks: Hook[] = []
  for (const path of [...outputs.keys()].sort()) {
    for (const content of splitManifests(outputs.get(path)!)) {
      const object = await parse(path, content)
      const kind = String(valueAt(object, 'kind') ?? '')
      const annotations = valueAt(object, 'metadata.annotations')
      const words = (name: string): string[] | undefined =>
        isMap(annotations) && name in annotations
          ? String(annotations[name])
              .split(',')
              .map((word) => word.trim().toLowerCase())
          : undefined
      const events = words('helm.sh/hook')?.map((event) => event.replace('test-success', 'test'))
      if (!events) manifests.push({ path, kind, content })
      else if (events.every((event) => hookEvent.test(event)))
        hooks.push({
          name: String(valueAt(object, 'metadata.name') ?? ''),
          kind,
          path,
          manifest: content,
          events,
          last_run: { phase: '' },
          weight: Math.trunc(Number(words('helm.sh/hook-weight')?.[0])) || undefined,
          delete_policies: words('helm.sh/hook-delete-policy'),
          output_log_policies: words('helm.sh/hook-output-log-policy'),
        })
    }
  }
  return { manifests: byKind(manifests), hooks: byKind(hooks) }
}

export function parseManifest(path: string, content: string): unknown {
  try {
    const object = parseYaml(content, 'last wins') ?? null
    if (object === null || isMap(object)) return object
    throw new Error('error unmarshaling JSON: the document is not a map')
  } catch (error) {
    const { message } = error as Error
    const cause = message.startsWith('yaml:') ? `error converting YAML to JSON: ${message}` : message
    throw new InvalidYaml(`YAML parse error on ${path}: ${cause}${pasteHint(content)}`)
  }
}

export class InvalidYaml extends Error {
  /** The rendered output, which `--debug` prints. */
  output = ''
}
