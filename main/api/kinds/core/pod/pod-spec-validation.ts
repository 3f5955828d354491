/** Validation of a pod spec, in a pod or a template. */
import type { PodSpec, Volume } from '../../../generated/types.ts'
import {
  emptyPath,
  fieldDuplicate,
  fieldForbidden,
  fieldInvalid,
  fieldNotFound,
  fieldNotSupported,
  fieldRequired,
  fieldTooLong,
} from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'
import { inclusiveRangeError, isDns1123Label, isDns1123Subdomain, isQualifiedName } from '../../../machinery/names.ts'
import { affinityErrors, spreadErrors } from './affinity-validation.ts'
import { containersErrors, ephemeralContainersErrors, initContainersErrors } from '../container/container-validation.ts'
import type { PodContext } from '../container/container-validation.ts'
import { dnsConfigErrors, dnsPolicyErrors, hostAliasErrors } from './dns-validation.ts'
import { validateLabels } from '../fields/label-validation.ts'
import { hostProcessErrors, operatingSystemErrors } from './operating-system-validation.ts'
import { containersOf } from './pod-containers.ts'
import { podResourcesErrors } from './pod-resources-validation.ts'
import { podClaimErrors } from './resource-claim-references.ts'
import { resourceErrors } from '../resources/resource-validation.ts'
import { podSecurityErrors } from '../container/security-context-validation.ts'
import { validateTolerations } from './toleration-validation.ts'
import { volumesErrors } from '../volume/volume-validation.ts'
import type { VolumesOwner } from '../volume/volume-validation.ts'

const restartPolicies = ['Always', 'OnFailure', 'Never']
const int32Max = 2147483647

interface SpecOwner extends VolumesOwner {
  readonly isMirror?: boolean
}

/** Checks run in upstream's order, which determines the order of the errors. */
export function validatePodSpec(spec: PodSpec, at: FieldPath, owner: SpecOwner = {}): FieldError[] {
  const volumes = new Map<string, Volume>()
  const ofVolumes = volumesErrors(spec.volumes, owner, volumes, at.child('volumes'))
  const claims = new Set((spec.resourceClaims ?? []).flatMap(({ name }) => name || []))
  const podContext: PodContext = {
    volumes,
    claims,
    gracePeriodSeconds: spec.terminationGracePeriodSeconds ?? 30,
    hostUsers: spec.hostUsers ?? true,
    restartPolicy: spec.restartPolicy,
  }
  return [
    ...ofVolumes,
    ...(owner.isMirror && spec.resourceClaims?.length
      ? [fieldForbidden(emptyPath, 'static pods do not support resource claims')]
      : podClaimErrors(spec.resourceClaims, at.child('resourceClaims'))),
    ...containersErrors(spec.containers, podContext, at.child('containers')),
    ...initContainersErrors(spec.initContainers, spec.containers, podContext, at.child('initContainers')),
    ...ephemeralContainersErrors(spec, podContext, at.child('ephemeralContainers')),
    ...podResourcesErrors(spec, claims, at.child('resources')),
    ...hostNetworkErrors(spec, owner.isPod ?? false, at),
    ...restartPolicyErrors(spec, at.child('restartPolicy')),
    ...dnsPolicyErrors(spec, at.child('dnsPolicy')),
    ...validateLabels(spec.nodeSelector, at.child('nodeSelector')),
    ...podSecurityErrors(spec, spec.securityContext, at.child('securityContext')),
    ...affinityErrors(spec.affinity, at.child('affinity')),
    ...dnsConfigErrors(spec, at.child('dnsConfig')),
    ...gateErrors(spec, at),
    ...spreadErrors(spec.topologySpreadConstraints, at.child('topologySpreadConstraints')),
    ...hostProcessErrors(spec, at),
    ...hostUsersErrors(spec, at),
    ...hostnameOverrideErrors(spec, at.child('hostnameOverride')),
    ...nameErrors(spec, at, 'serviceAccountName', isDns1123Subdomain),
    ...nameErrors(spec, at, 'nodeName', isDns1123Subdomain),
    ...deadlineErrors(spec.activeDeadlineSeconds, at.child('activeDeadlineSeconds')),
    ...nameErrors(spec, at, 'hostname', isDns1123Label),
    ...nameErrors(spec, at, 'subdomain', isDns1123Label),
    ...validateTolerations(spec.tolerations, at.child('tolerations')),
    ...hostAliasErrors(spec.hostAliases, at.child('hostAliases')),
    ...nameErrors(spec, at, 'priorityClassName', isDns1123Subdomain),
    ...nameErrors(spec, at, 'runtimeClassName', isDns1123Subdomain),
    ...preemptionErrors(spec.preemptionPolicy, at.child('preemptionPolicy')),
    ...(spec.overhead ? resourceErrors({ limits: spec.overhead }, at.child('overhead')) : []),
    ...operatingSystemErrors(spec, at),
    ...fileKeyErrors(spec, at),
  ]
}

function restartPolicyErrors(spec: PodSpec, at: FieldPath): FieldError[] {
  if (!spec.restartPolicy) return [fieldRequired(at)]
  return restartPolicies.includes(spec.restartPolicy)
    ? []
    : [fieldNotSupported(at, spec.restartPolicy, restartPolicies)]
}

/** With hostNetwork, hostPort must equal containerPort. */
function hostNetworkErrors(spec: PodSpec, isPod: boolean, at: FieldPath): FieldError[] {
  if (!spec.hostNetwork) return []
  return (spec.containers ?? []).flatMap((container, index) =>
    (container.ports ?? []).flatMap((port, i) =>
      port.hostPort === port.containerPort || (!isPod && !port.hostPort)
        ? []
        : [
            fieldInvalid(
              at.child('containers').index(index).child('ports').index(i).child('hostPort'),
              port.hostPort ?? 0,
              'must match `containerPort` when `hostNetwork` is true',
            ),
          ],
    ),
  )
}

function gateErrors(spec: PodSpec, at: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  for (const [index, gate] of (spec.readinessGates ?? []).entries()) {
    for (const message of isQualifiedName(gate.conditionType))
      errors.push(
        fieldInvalid(at.child('readinessGates').index(index).child('conditionType'), gate.conditionType, message),
      )
  }
  const seen = new Set<string>()
  for (const [index, gate] of (spec.schedulingGates ?? []).entries()) {
    const path = at.child('schedulingGates').index(index)
    for (const message of isQualifiedName(gate.name)) errors.push(fieldInvalid(path, gate.name, message))
    if (seen.has(gate.name)) errors.push(fieldDuplicate(path, gate.name))
    seen.add(gate.name)
  }
  return errors
}

type NameField = 'serviceAccountName' | 'nodeName' | 'hostname' | 'subdomain' | 'priorityClassName' | 'runtimeClassName'

function nameErrors(spec: PodSpec, at: FieldPath, field: NameField, rule: (name: string) => string[]): FieldError[] {
  const name = spec[field]
  // Only runtimeClassName distinguishes an empty name from an unset one.
  if (name === undefined || (name === '' && field !== 'runtimeClassName')) return []
  return rule(name).map((message) => fieldInvalid(at.child(field), name, message))
}

function deadlineErrors(deadline: number | undefined, at: FieldPath): FieldError[] {
  return deadline !== undefined && (deadline < 1 || deadline > int32Max)
    ? [fieldInvalid(at, deadline, inclusiveRangeError(1, int32Max))]
    : []
}

const preemptionPolicies = ['PreemptLowerPriority', 'Never']

function preemptionErrors(policy: string | undefined, at: FieldPath): FieldError[] {
  if (policy === undefined || preemptionPolicies.includes(policy)) return []
  return [policy === '' ? fieldRequired(at) : fieldNotSupported(at, policy, preemptionPolicies)]
}

const hostnameLengthMax = 64

function hostnameOverrideErrors(
  { hostnameOverride: name, setHostnameAsFQDN, hostNetwork }: PodSpec,
  at: FieldPath,
): FieldError[] {
  if (name === undefined) return []
  const errors: FieldError[] = []
  if (setHostnameAsFQDN) errors.push(fieldForbidden(at, 'may not be specified when setHostnameAsFQDN is true'))
  if (hostNetwork) errors.push(fieldForbidden(at, 'may not be specified when hostNetwork is true'))
  if (name.length > hostnameLengthMax) errors.push(fieldTooLong(at, hostnameLengthMax))
  return [...errors, ...isDns1123Subdomain(name).map((message) => fieldInvalid(at, name, message))]
}

/**
 * A pod with hostUsers false cannot share other host namespaces or use block devices. `HostPID` and `HostIPC` are
 * capitalized as in upstream.
 */
function hostUsersErrors(spec: PodSpec, at: FieldPath): FieldError[] {
  if (spec.hostUsers !== false) return []
  const refuse = (path: FieldPath): FieldError => fieldForbidden(path, 'when `hostUsers` is false')
  return [
    ...(spec.hostNetwork ? [refuse(at.child('hostNetwork'))] : []),
    ...(spec.hostPID ? [refuse(at.child('HostPID'))] : []),
    ...(spec.hostIPC ? [refuse(at.child('HostIPC'))] : []),
    ...containersOf(spec, at).flatMap(({ container, at: path }) =>
      container.volumeDevices?.length ? [refuse(path.child('volumeDevices'))] : [],
    ),
  ]
}

/** A fileKeyRef must refer to an emptyDir volume. */
function fileKeyErrors(spec: PodSpec, at: FieldPath): FieldError[] {
  return containersOf(spec, at).flatMap(({ container, at: path }) =>
    (container.env ?? []).flatMap(({ valueFrom }, index) => {
      if (!valueFrom?.fileKeyRef) return []
      const name = valueFrom.fileKeyRef.volumeName
      const place = path.child('env').index(index).child('valueFrom', 'fileKeyRef', 'volumeName')
      const volume = spec.volumes?.find((each) => each.name === name)
      if (!volume) return [fieldNotFound(place, name)]
      return volume.emptyDir ? [] : [fieldInvalid(place, name, 'referenced volume must be of type emptyDir')]
    }),
  )
}
