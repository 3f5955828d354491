import { gatewayGroup } from '../../objects/object.ts'
import { resourceName, type Resource } from '../../objects/resources.ts'

/** A real cluster can have hundreds of custom kinds, so only these and the Gateway API are checked there. */
const commonResources = [
  'apiservices.apiregistration.k8s.io',
  'horizontalpodautoscalers.autoscaling',
  'poddisruptionbudgets.policy',
  'replicationcontrollers',
]
export const definitionResource = 'customresourcedefinitions.apiextensions.k8s.io'
/** The remaining built-in kinds whose status can fail, or that rules read. A Warning Event is evidence, and no problem of its own. */
const clusterResources = [
  definitionResource,
  'certificatesigningrequests.certificates.k8s.io',
  'csinodes.storage.k8s.io',
  'deviceclasses.resource.k8s.io',
  'flowschemas.flowcontrol.apiserver.k8s.io',
  'mutatingadmissionpolicies.admissionregistration.k8s.io',
  'mutatingadmissionpolicybindings.admissionregistration.k8s.io',
  'podcertificaterequests.certificates.k8s.io',
  'resourceclaims.resource.k8s.io',
  'resourceclaimtemplates.resource.k8s.io',
  'servicecidrs.networking.k8s.io',
  'validatingadmissionpolicies.admissionregistration.k8s.io',
  'validatingadmissionpolicybindings.admissionregistration.k8s.io',
  'volumeattachments.storage.k8s.io',
]

/** Whether Problems checks a kind outside `snapshotKinds`. In a lab it also checks every custom kind. */
export function isChecked(resource: Pick<Resource, 'group' | 'plural'>, where: 'lab' | 'real cluster'): boolean {
  const name = resourceName(resource)
  if (commonResources.includes(name)) return true
  return where === 'lab' ? clusterResources.includes(name) : resource.group === gatewayGroup
}
