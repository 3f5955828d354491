import type { RehearsalObject } from '../../../../../preload/contract/rehearsal.ts'
import type {
  CustomResourceDefinition,
  Ingress,
  PersistentVolumeClaim,
  PersistentVolumeClaimSpec,
  StatefulSet,
} from '../../../../api/generated/types.ts'
import { declaredKinds, kindFor } from '../../../../api/kinds/registry.ts'
import { parseGroupVersion } from '../../../../api/machinery/object.ts'
import { hooksOf, listOf, podSpecOf } from '../../input/objects.ts'
import { dependencyId } from '../../input/references.ts'
import {
  isHttpRoute,
  isIngress,
  literalPath,
  type HttpRouteSpec,
} from '../../../../explain/objects/relations/routes.ts'
import { missingDependencies } from './dependencies.ts'

export const gatewayName = 'rehearsal'
export const diskClass = 'rehearsal-disk'
export const sharedClass = 'rehearsal-shared'

const gatewayGroup = 'gateway.networking.k8s.io'
const releaseHook = /^(?:pre|post)-(?:install|upgrade)$/

/** Kinds that are not installed, and the assumption that this stands for. */
const leftOut: Readonly<Record<string, string>> = {
  NetworkPolicy: 'NetworkPolicies are not installed: a rule that opens a port is assumed to allow its clients.',
  ValidatingWebhookConfiguration: 'Admission webhooks are not installed: they are assumed to allow every request.',
  MutatingWebhookConfiguration: 'Admission webhooks are not installed: they are assumed to allow every request.',
  APIService: 'APIServices are not installed, because a placeholder cannot serve an API.',
}

/** A release as the rehearsal's cluster can install it. `assume` is told what that takes for granted. */
export function adapt(
  given: readonly RehearsalObject[],
  namespace: string,
  assume: (sentence: string) => void,
  previous: readonly RehearsalObject[] = [],
): RehearsalObject[] {
  const definitions = given.filter(({ kind }) => kind === 'CustomResourceDefinition')
  const defines = (definition: RehearsalObject, { apiVersion, kind }: RehearsalObject): boolean => {
    const { spec } = definition as unknown as Partial<CustomResourceDefinition>
    return (
      spec?.group === parseGroupVersion(apiVersion).group && spec.names?.kind === kind && spec.group !== gatewayGroup
    )
  }
  const adapted = given.flatMap((original): RehearsalObject[] => {
    const { kind, metadata } = original
    const { group } = parseGroupVersion(original.apiVersion)
    const hooks = hooksOf(original)
    if (hooks.length > 0 && !hooks.some((hook) => releaseHook.test(hook))) return []
    const builtIn = kindFor(group, kind)
    if (builtIn && Object.hasOwn(leftOut, kind)) return (assume(leftOut[kind]!), [])
    // A definition without objects has no effect, and large ones are slow to install.
    if (kind === 'CustomResourceDefinition' && !given.some((each) => defines(original, each))) return []
    if (builtIn && kind === 'IngressClass') return []
    if (group === gatewayGroup && ['Gateway', 'GatewayClass', 'ReferenceGrant'].includes(kind)) return []
    const definition = definitions.find((each) => defines(each, original))
    const isBuiltInGroup = group === 'extensions' || declaredKinds.some((each) => each.group === group)
    if (!isBuiltInGroup && !definition && !isHttpRoute(original)) {
      assume(
        `${kind} ${metadata.name} is not installed, because the input has no CustomResourceDefinition for ` +
          `${original.apiVersion} ${kind}. It is assumed to have no effect on the workloads.`,
      )
      return []
    }
    if (definition) assume(`No controller acts on the ${kind} objects.`)
    const isNamespaced =
      builtIn?.namespaced ?? (definition?.spec as { scope?: string } | undefined)?.scope !== 'Cluster'
    const object = JSON.parse(JSON.stringify(original)) as RehearsalObject & { metadata: { namespace?: string } }
    if (isNamespaced) object.metadata.namespace ||= namespace
    else delete object.metadata.namespace
    if (isIngress(object)) return [plainIngress(object, assume)]
    return [isHttpRoute(object) ? plainRoute(object, assume) : object]
  })
  const previousIds = previous.map((object) => dependencyId(object, namespace))
  const all = [...adapted, ...missingDependencies(adapted, assume, previousIds)]
  const volumes = all.filter(({ kind }) => kind === 'PersistentVolume')
  for (const claim of all.flatMap(claimsOf)) {
    const hasVolume = volumes.some(
      ({ spec }) => (spec as PersistentVolumeClaimSpec | undefined)?.storageClassName === claim.storageClassName,
    )
    if (hasVolume) continue
    const isShared = Array.isArray(claim.accessModes) && claim.accessModes.some((mode) => String(mode).endsWith('Many'))
    claim.storageClassName = isShared ? sharedClass : diskClass
    for (const field of ['volumeName', 'selector', 'dataSource', 'dataSourceRef'] as const) delete claim[field]
    assume('Volume claims get network storage that any node can use, a ReadWriteOnce volume one node at a time.')
  }
  return all
}

export function claimsOf(object: RehearsalObject): PersistentVolumeClaimSpec[] {
  const claims =
    object.kind === 'PersistentVolumeClaim'
      ? [object as unknown as PersistentVolumeClaim]
      : [
          ...listOf((object as unknown as Partial<StatefulSet>).spec?.volumeClaimTemplates),
          ...listOf(podSpecOf(object).volumes).map(({ ephemeral }) => ephemeral?.volumeClaimTemplate),
        ]
  return listOf(claims.map((claim) => claim?.spec)) as PersistentVolumeClaimSpec[]
}

/** Annotations and TLS decide who may send a request, and not whether it survives a rollout. */
function plainIngress(object: RehearsalObject, assume: (sentence: string) => void): RehearsalObject {
  assume('Ingresses of every class are served by ingress-nginx, over HTTP and without their annotations.')
  const { spec = {} } = object as unknown as Ingress
  for (const { http } of listOf(spec?.rules))
    for (const path of listOf(http?.paths)) Object.assign(path, { path: literalPath(path.path), pathType: 'Prefix' })
  return {
    ...object,
    metadata: { ...object.metadata, annotations: {} },
    spec: { ...spec, ingressClassName: 'nginx', tls: [] },
  }
}

function plainRoute(object: RehearsalObject, assume: (sentence: string) => void): RehearsalObject {
  assume('HTTPRoutes are served by one HTTP Gateway that does not retry, by host and path, and without their filters.')
  const { hostnames, rules } = (object.spec ?? {}) as HttpRouteSpec
  return {
    ...object,
    apiVersion: `${gatewayGroup}/v1`,
    spec: {
      parentRefs: [{ name: gatewayName, namespace: 'default' }],
      ...(hostnames && { hostnames }),
      rules: listOf(rules)
        .filter(({ backendRefs }) => listOf(backendRefs).length > 0)
        .map(({ matches, backendRefs }) => ({
          matches: [{ path: { type: 'PathPrefix', value: literalPath(listOf(matches)[0]?.path?.value) } }],
          backendRefs: listOf(backendRefs).map(({ name, port, weight = 1 }) => ({ name, port, weight })),
        })),
    },
  }
}
