import { matchesLabels } from '../../../api/machinery/labels.ts'

interface Template {
  readonly metadata?: { readonly labels?: Readonly<Record<string, string>> }
}

interface Spec {
  readonly template?: Template
  readonly jobTemplate?: { readonly spec?: { readonly template?: Template } }
  readonly ordinals?: { readonly start?: number }
}

const nameLabel = 'statefulset.kubernetes.io/pod-name'
const indexLabel = 'apps.kubernetes.io/pod-index'

/**
 * Whether a selector matches a pod that the workload would get, with the labels that the StatefulSet and Job controllers
 * add. A StatefulSet without `replicas` may get any ordinal.
 */
export function selectsPodsOf(
  selector: Readonly<Record<string, string>> | undefined,
  { kind, name, spec }: { readonly kind: string; readonly name: string; readonly spec?: unknown },
  replicas: number | undefined,
): boolean {
  if (!selector || Object.keys(selector).length === 0) return false
  const { template, jobTemplate, ordinals } = (spec ?? {}) as Spec
  const labels = (jobTemplate?.spec?.template ?? template)?.metadata?.labels
  const matches = (added: Record<string, string>): boolean => matchesLabels(selector, { ...labels, ...added })
  if (kind === 'Job') return matches({ 'job-name': name, 'batch.kubernetes.io/job-name': name })
  if (kind !== 'StatefulSet') return matches({})
  const start = ordinals?.start ?? 0
  const index = Number(/\d+$/.exec(selector[indexLabel] ?? selector[nameLabel] ?? '')?.[0] ?? start)
  const exists = index >= start && index < start + (replicas || Infinity)
  return exists && matches({ [nameLabel]: `${name}-${index}`, [indexLabel]: String(index) })
}
