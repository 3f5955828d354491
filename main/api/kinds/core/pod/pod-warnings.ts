/** Warning headers for pod and template settings that are valid but probably unintended, in upstream's order. */
import type { Pod, PodAffinityTerm, PodSpec, PodTemplateSpec } from '../../../generated/types.ts'
import { fieldPath } from '../../../machinery/field-error.ts'
import type { FieldPath } from '../../../machinery/field-error.ts'
import { listText, quote } from '../../../machinery/go-text.ts'
import { isDns1123Label } from '../../../machinery/names.ts'
import type { KubeObject } from '../../../machinery/object.ts'
import { isRewritten } from '../../spec-and-status.ts'
import { labelKeyWarnings, nodeTermWarnings } from '../../storage/node-label-warnings.ts'
import { containerWarnings, fractionWarning, portWarnings } from '../container/container-warnings.ts'
import { ipWarnings } from '../fields/ip-validation.ts'
import { overlapWarnings } from '../volume/volume-overlaps.ts'
import { volumeWarnings } from '../volume/volume-warnings.ts'

/** Updates get no warnings, because they mostly come from controllers. */
export function podWarnings(pod: Pod, old: Pod | undefined): string[] {
  return old
    ? []
    : [...nameWarnings(pod, "the Pod's hostname"), ...warnings(pod.spec, pod.metadata.annotations, undefined)]
}

/** Warnings for a workload's template at `path`, on create or when the spec changes. */
export function templateWarnings(
  owner: KubeObject,
  old: KubeObject | undefined,
  template: PodTemplateSpec | undefined,
  path: string,
): string[] {
  return isRewritten(owner, old) ? warnings(template?.spec, template?.metadata?.annotations, fieldPath(path)) : []
}

/** Also warns about the workload's name, which becomes part of pod names and hostnames. */
export function namedTemplateWarnings(
  owner: KubeObject,
  old: KubeObject | undefined,
  template: PodTemplateSpec | undefined,
  path: string,
): string[] {
  return [
    ...(old ? [] : nameWarnings(owner, 'Pod names and hostnames')),
    ...templateWarnings(owner, old, template, path),
  ]
}

function nameWarnings({ metadata }: KubeObject, use: string): string[] {
  const messages = isDns1123Label(metadata.name ?? '')
  return messages.length === 0
    ? []
    : [
        `metadata.name: this is used in ${use}, which can result in surprising behavior; a DNS label is recommended: ${listText(messages)}`,
      ]
}

function warnings(
  spec: PodSpec | undefined,
  annotations: Readonly<Record<string, string>> = {},
  template: FieldPath | undefined,
): string[] {
  if (!spec) return []
  const place = (name: string): FieldPath => template?.child(name) ?? fieldPath(name)
  const at = place('spec')
  const annotation = place('metadata').child('annotations')
  return [
    ...Object.keys(spec.nodeSelector ?? {}).flatMap((key) => labelKeyWarnings(key, at.child('nodeSelector').key(key))),
    ...nodeAffinityWarnings(spec, at.child('affinity', 'nodeAffinity')),
    ...spreadWarnings(spec, at.child('topologySpreadConstraints')),
    ...Object.entries(deprecatedAnnotations).flatMap(([key, warning]) =>
      key in annotations ? [`${String(annotation.key(key))}: ${warning}`] : [],
    ),
    ...volumeWarnings(spec.volumes, at.child('volumes')),
    ...overlapWarnings(spec.volumes),
    ...duplicateWarnings(spec, at),
    ...['memory', 'ephemeral-storage'].flatMap((name) => fractionWarning(spec.overhead, name, at.child('overhead'))),
    ...(seccomp in annotations && !spec.securityContext?.seccompProfile
      ? [`${String(annotation.key(seccomp))}: non-functional in v1.27+; use the "seccompProfile" field instead`]
      : []),
    ...containerWarnings(spec, annotations, at, annotation, template !== undefined),
    ...portWarnings(spec, at),
    ...((spec.terminationGracePeriodSeconds ?? 0) < 0
      ? [
          `${String(at.child('terminationGracePeriodSeconds'))}: must be >= 0; negative values are invalid and will be treated as 1`,
        ]
      : []),
    ...(['podAffinity', 'podAntiAffinity'] as const).flatMap((kind) =>
      termWarnings(spec.affinity?.[kind], at.child('affinity', kind)),
    ),
    ...(spec.dnsConfig?.nameservers ?? []).flatMap((server, index) =>
      ipWarnings(server, at.child('dnsConfig', 'nameservers').index(index)),
    ),
    ...(spec.hostAliases ?? []).flatMap(({ ip }, index) =>
      ipWarnings(ip, at.child('hostAliases').index(index).child('ip')),
    ),
  ]
}

const seccomp = 'seccomp.security.alpha.kubernetes.io/pod'

const deprecatedAnnotations: Readonly<Record<string, string>> = {
  'scheduler.alpha.kubernetes.io/critical-pod': 'non-functional in v1.16+; use the "priorityClassName" field instead',
  'security.alpha.kubernetes.io/sysctls': 'non-functional in v1.11+; use the "sysctls" field instead',
  'security.alpha.kubernetes.io/unsafe-sysctls': 'non-functional in v1.11+; use the "sysctls" field instead',
}

function nodeAffinityWarnings({ affinity }: PodSpec, at: FieldPath): string[] {
  const {
    requiredDuringSchedulingIgnoredDuringExecution: required,
    preferredDuringSchedulingIgnoredDuringExecution: preferred,
  } = affinity?.nodeAffinity ?? {}
  return [
    ...(required?.nodeSelectorTerms ?? []).flatMap((term, index) =>
      nodeTermWarnings(
        term,
        at.child('requiredDuringSchedulingIgnoredDuringExecution', 'nodeSelectorTerms').index(index),
      ),
    ),
    ...(preferred ?? []).flatMap(({ preference }, index) =>
      nodeTermWarnings(
        preference,
        at.child('preferredDuringSchedulingIgnoredDuringExecution').index(index).child('preference'),
        { withValues: true },
      ),
    ),
  ]
}

const noPod = 'a null labelSelector results in matching no pod'

function spreadWarnings({ topologySpreadConstraints: constraints }: PodSpec, at: FieldPath): string[] {
  return (constraints ?? []).flatMap(({ topologyKey, labelSelector }, index) => [
    ...labelKeyWarnings(topologyKey, at.index(index).child('topologyKey'), { named: true }),
    ...(labelSelector ? [] : [`${String(at.index(index).child('labelSelector'))}: ${noPod}`]),
  ])
}

function termWarnings(affinity: NonNullable<PodSpec['affinity']>['podAffinity'], at: FieldPath): string[] {
  const warned = (term: PodAffinityTerm, path: FieldPath): string[] =>
    term.labelSelector ? [] : [`${String(path.child('labelSelector'))}: ${noPod}`]
  return [
    ...(affinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []).flatMap((term, index) =>
      warned(term, at.child('requiredDuringSchedulingIgnoredDuringExecution').index(index)),
    ),
    ...(affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).flatMap(({ podAffinityTerm }, index) =>
      warned(
        podAffinityTerm,
        at.child('preferredDuringSchedulingIgnoredDuringExecution').index(index).child('podAffinityTerm'),
      ),
    ),
  ]
}

function duplicateWarnings({ hostAliases, imagePullSecrets }: PodSpec, at: FieldPath): string[] {
  const repeated = (texts: readonly string[], path: FieldPath, field: 'ip' | 'name'): string[] =>
    texts.flatMap((text, index) =>
      texts.indexOf(text) < index
        ? [`${String(path.index(index).child(field))}: duplicate ${field} ${quote(text)}`]
        : [],
    )
  const secrets = (imagePullSecrets ?? []).map(({ name }) => name ?? '')
  const ofSecrets = at.child('imagePullSecrets')
  return [
    ...repeated(
      (hostAliases ?? []).map(({ ip }) => ip),
      at.child('hostAliases'),
      'ip',
    ),
    ...repeated(secrets, ofSecrets, 'name'),
    ...secrets.flatMap((name, index) =>
      name ? [] : [`${String(ofSecrets.index(index).child('name'))}: invalid empty name ""`],
    ),
  ]
}
