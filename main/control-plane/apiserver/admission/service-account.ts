import type { Container, Pod, PodSpec, ServiceAccount, Volume } from '../../../api/generated/types.ts'
import { tokenVolumePrefix } from '../../../api/kinds/core/pod/admission-defaults.ts'
import { isNotFound, notFound, serverTimeout } from '../../../api/machinery/status-error.ts'
import { isMirrorPod } from '../../../api/machinery/pod.ts'
import { targetsResource, lookupProblem, admissionForbidden } from './admission.ts'
import type { AdmissionAttributes, AdmissionPlugin } from './admission.ts'
import { referencesOf } from '../authz/pod-references.ts'

const mountPath = '/var/run/secrets/kubernetes.io/serviceaccount'
/**
 * One hour, plus the seconds that mark the token as eligible for extension (upstream's
 * WarnOnlyBoundTokenExpirationSeconds).
 */
const tokenExpirationSeconds = 3_607
const enforceAnnotation = 'kubernetes.io/enforce-mountable-secrets'

export interface ServiceAccountParts {
  readonly cached: (namespace: string, name: string) => ServiceAccount | undefined
  readonly read: (namespace: string, name: string) => Promise<ServiceAccount>
  readonly suffix: (length: number) => string
  /** Waits between 100 and 200 ms of virtual time. */
  readonly pause: () => Promise<void>
}

/** Attempts to find the default ServiceAccount, which its controller may be about to create. */
const defaultAccountAttempts = 10

/**
 * Sets each pod's ServiceAccount and image pull secrets, and mounts a volume with the token, CA certificate and
 * namespace. Follows upstream's ServiceAccount plugin.
 */
export function serviceAccountAdmission(parts: ServiceAccountParts): AdmissionPlugin {
  return {
    name: 'ServiceAccount',
    handles: (attributes) => targetsResource(attributes, '', 'pods') && attributes.operation === 'CREATE',
    admit(attributes) {
      const pod = attributes.object as Pod
      const { spec } = pod
      if (!spec) return
      if (isMirrorPod(pod)) return checkMirror(attributes, pod)
      spec.serviceAccountName ||= 'default'
      const account = parts.cached(attributes.namespace, spec.serviceAccountName)
      if (account) return admitWith(pod, account, parts)
      const problem = lookupProblem(spec.serviceAccountName)
      if (problem)
        throw admissionForbidden(
          attributes,
          `error looking up service account ${attributes.namespace}/${spec.serviceAccountName}: ${problem}`,
        )
      return found(attributes.namespace, spec.serviceAccountName).then(
        (looked) => admitWith(pod, looked, parts),
        (error: unknown) => {
          if (!isNotFound(error)) throw serverTimeout({ group: '', resource: 'serviceaccounts' }, 'get', 0)
          throw admissionForbidden(
            attributes,
            `error looking up service account ${attributes.namespace}/${spec.serviceAccountName}: ${error.message}`,
            { reason: 'missing-object', kind: 'ServiceAccount', name: spec.serviceAccountName ?? '' },
          )
        },
      )
    },
    validate(attributes) {
      const pod = attributes.object as Pod
      const { spec } = pod
      if (isMirrorPod(pod) || !spec) return
      if (!spec.serviceAccountName) throw admissionForbidden(attributes, 'no service account specified for pod')
      const account = parts.cached(attributes.namespace, spec.serviceAccountName)
      const problem =
        account?.metadata.annotations?.[enforceAnnotation] === 'true' ? secretProblem(spec, account) : undefined
      if (problem !== undefined) throw admissionForbidden(attributes, problem)
    },
  }

  async function found(namespace: string, name: string): Promise<ServiceAccount> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await parts.read(namespace, name)
      } catch (error) {
        if (!isNotFound(error)) throw error
        if (attempt >= (name === 'default' ? defaultAccountAttempts : 1))
          throw notFound({ group: '', resource: 'serviceaccount' }, name)
      }
      await parts.pause()
      const made = parts.cached(namespace, name)
      if (made) return made
    }
  }
}

/**
 * Returns an error message if the pod references a secret that its ServiceAccount does not list
 * (enforce-mountable-secrets).
 */
function secretProblem(spec: PodSpec, { metadata, secrets, imagePullSecrets }: ServiceAccount): string | undefined {
  const because = `is not allowed because service account ${metadata.name} does not reference that`
  const mountable = new Set(secrets?.map(({ name }) => name))
  for (const { secret } of spec.volumes ?? [])
    if (secret && !mountable.has(secret.secretName))
      return `volume with secret.secretName="${secret.secretName ?? ''}" ${because} secret`
  const lists = [
    ['init container', spec.initContainers],
    ['container', spec.containers],
  ] as const
  for (const [what, containers] of lists) {
    for (const { name, env } of containers ?? []) {
      const bad = env?.find(({ valueFrom }) => valueFrom?.secretKeyRef && !mountable.has(valueFrom.secretKeyRef.name))
      if (bad)
        return `${what} ${name} with envVar ${bad.name} referencing secret.secretName="${bad.valueFrom!.secretKeyRef!.name ?? ''}" ${because} secret`
    }
  }
  const pullable = new Set(imagePullSecrets?.map(({ name }) => name))
  const index = spec.imagePullSecrets?.findIndex(({ name }) => !pullable.has(name)) ?? -1
  return index < 0
    ? undefined
    : `imagePullSecrets[${index}].name="${spec.imagePullSecrets![index]!.name ?? ''}" ${because} imagePullSecret`
}

function checkMirror(attributes: AdmissionAttributes, pod: Pod): void {
  const { spec } = pod
  if (spec?.serviceAccountName) throw admissionForbidden(attributes, 'a mirror pod may not reference service accounts')
  if ([...referencesOf(pod)].some((key) => key.startsWith('secrets/')))
    throw admissionForbidden(attributes, 'a mirror pod may not reference secrets')
  for (const volume of spec?.volumes ?? []) {
    if (volume.projected?.sources?.some((source) => source.serviceAccountToken))
      throw admissionForbidden(attributes, 'a mirror pod may not use ServiceAccountToken volume projections')
  }
}

function admitWith(pod: Pod, account: ServiceAccount, parts: ServiceAccountParts): void {
  const spec = pod.spec!
  // Also set the deprecated `serviceAccount` field, as upstream does, because clients still read it.
  ;(spec as { serviceAccount?: string }).serviceAccount = spec.serviceAccountName
  if (spec.automountServiceAccountToken ?? account.automountServiceAccountToken ?? true) mountToken(pod, parts)
  if (!spec.imagePullSecrets?.length && account.imagePullSecrets?.length)
    spec.imagePullSecrets = account.imagePullSecrets.map((secret) => ({ ...secret }))
}

/** Adds the token volume, and mounts it in each container that has no mount at that path. */
function mountToken({ spec }: Pod, parts: ServiceAccountParts): void {
  const volumes = spec!.volumes ?? []
  const existing = volumes.find((volume) => volume.name.startsWith(tokenVolumePrefix) && volume.projected)
  const taken = new Set(volumes.map((volume) => volume.name))
  let name = existing?.name ?? ''
  while (name === '' || (!existing && taken.has(name))) name = tokenVolumePrefix + parts.suffix(5)
  let needed = false
  const mount = (container: Container): void => {
    if (container.volumeMounts?.some((each) => each.mountPath === mountPath)) return
    container.volumeMounts = [...(container.volumeMounts ?? []), { name, readOnly: true, mountPath }]
    needed = true
  }
  for (const container of spec!.initContainers ?? []) mount(container)
  for (const container of spec!.containers ?? []) mount(container)
  if (needed && !existing) spec!.volumes = [...volumes, tokenVolume(name)]
}

function tokenVolume(name: string): Volume {
  return {
    name,
    projected: {
      sources: [
        { serviceAccountToken: { expirationSeconds: tokenExpirationSeconds, path: 'token' } },
        { configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] } },
        {
          downwardAPI: {
            items: [{ path: 'namespace', fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' } }],
          },
        },
      ],
      defaultMode: 0o644,
    },
  }
}
