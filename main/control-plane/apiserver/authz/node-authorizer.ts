import type { PolicyRule } from '../../../api/generated/types.ts'
import { nodeRules } from '../../../api/kinds/rbac/system-roles.ts'
import { underRelease } from '../../../api/kinds/serving-release.ts'
import { isEnabled } from '../../../api/machinery/feature-gates/gates.ts'
import { defaultRelease, type Release } from '../../../api/machinery/releases.ts'
import { nodeNameOf } from '../authn/user.ts'
import type { Resources } from '../registry/resources.ts'
import type { Attributes, Authorizer, AuthorizationResult } from './attributes.ts'
import { NodeGraph } from './node-graph.ts'
import { ruleAllows } from '../../../api/kinds/rbac/rule-match.ts'

const noOpinion: AuthorizationResult = { decision: 'no-opinion', reason: '' }
const allow: AuthorizationResult = { decision: 'allow', reason: '' }
const ownLease = 'kube-node-lease'
const changing: ReadonlySet<string> = new Set(['get', 'create', 'update', 'patch', 'delete'])

type ResourceAuthorizer = (attributes: Attributes, node: string) => AuthorizationResult

/**
 * Lets a kubelet read only the objects that its pods reference, and modify only its own Node, Lease, CSINode and
 * ResourceSlices. Static rules cover other resources. Follows upstream's node authorizer with selectors. It never
 * denies, so later authorizers can still allow.
 */
export class NodeAuthorizer implements Authorizer {
  readonly #graph: NodeGraph
  readonly #byResource: Readonly<Record<string, ResourceAuthorizer>>
  readonly #release: Release
  #rules: readonly PolicyRule[] | undefined

  constructor(resources: Resources) {
    this.#graph = new NodeGraph(resources)
    this.#release = resources.ofGroup('', 'nodes')?.kind.release ?? defaultRelease
    const related: ResourceAuthorizer = (attributes, node) => this.#related(attributes, node)
    const gettable: ResourceAuthorizer = (attributes, node) => this.#gettable(attributes, node)
    const readable: ResourceAuthorizer = (attributes, node) => {
      if (!['get', 'list', 'watch'].includes(attributes.verb))
        return noOpinionBecause('can only read resources of this type')
      if (attributes.subresource !== '') return noOpinionBecause('cannot read subresource')
      return attributes.namespace === ''
        ? noOpinionBecause('can only read namespaced object of this type')
        : related(attributes, node)
    }
    this.#byResource = {
      '/secrets': readable,
      '/configmaps': readable,
      '/persistentvolumeclaims': (attributes, node) =>
        attributes.subresource === 'status' ? this.#claimStatus(attributes, node) : gettable(attributes, node),
      '/persistentvolumes': gettable,
      '/serviceaccounts': (attributes, node) => {
        if (attributes.verb === 'get' && attributes.subresource === '') return related(attributes, node)
        if (attributes.verb !== 'create' || attributes.name === '')
          return noOpinionBecause('can only create tokens for individual service accounts')
        return attributes.subresource === 'token'
          ? related(attributes, node)
          : noOpinionBecause('can only create token subresource of serviceaccount')
      },
      '/nodes': authorizeNode,
      '/pods': (attributes, node) => this.#pod(attributes, node),
      'certificates.k8s.io/podcertificaterequests': (attributes, node) => this.#certificateRequest(attributes, node),
      'resource.k8s.io/resourceclaims': gettable,
      'resource.k8s.io/resourceslices': (attributes, node) => this.#slice(attributes, node),
      'storage.k8s.io/volumeattachments': gettable,
      'storage.k8s.io/csinodes': (attributes, node) => {
        if (!changing.has(attributes.verb))
          return noOpinionBecause('can only get, create, update, patch, or delete a CSINode')
        if (attributes.subresource !== '') return noOpinionBecause('cannot authorize CSINode subresources')
        return attributes.verb !== 'create' && attributes.name !== node
          ? noOpinionBecause('can only access CSINode with the same name as the requesting node')
          : allow
      },
      'coordination.k8s.io/leases': (attributes, node) => {
        if (!changing.has(attributes.verb))
          return noOpinionBecause('can only get, create, update, patch, or delete a node lease')
        if (attributes.namespace !== ownLease)
          return noOpinionBecause(`can only access leases in the "${ownLease}" system namespace`)
        // A create has no name yet, so NodeRestriction admission checks it.
        return attributes.verb !== 'create' && attributes.name !== node
          ? noOpinionBecause('can only access node lease with the same name as the requesting node')
          : allow
      },
    }
  }

  authorize(attributes: Attributes): AuthorizationResult {
    const node = nodeNameOf(attributes.user)
    if (node === undefined) return noOpinion
    const key = `${attributes.group}/${attributes.resource}`
    if (attributes.isResource && Object.hasOwn(this.#byResource, key)) return this.#byResource[key]!(attributes, node)
    this.#rules ??= underRelease(this.#release, nodeRules)()
    return this.#rules.some((rule) => ruleAllows(attributes, rule)) ? allow : noOpinion
  }

  #gettable(attributes: Attributes, node: string): AuthorizationResult {
    if (attributes.verb !== 'get') return noOpinionBecause('can only get individual resources of this type')
    return attributes.subresource === '' ? this.#related(attributes, node) : noOpinionBecause('cannot get subresource')
  }

  #claimStatus(attributes: Attributes, node: string): AuthorizationResult {
    return ['get', 'update', 'patch'].includes(attributes.verb)
      ? this.#related(attributes, node)
      : noOpinionBecause('can only get/update/patch this type')
  }

  #related({ resource, namespace, name }: Attributes, node: string): AuthorizationResult {
    if (name === '') return noOpinionBecause('No Object name found')
    return this.#graph.hasPathFrom(node, resource, namespace, name)
      ? allow
      : noOpinionBecause(`no relationship found between node '${node}' and this object`)
  }

  #pod(attributes: Attributes, node: string): AuthorizationResult {
    const { verb, subresource } = attributes
    if (subresource === 'status') return verb === 'update' || verb === 'patch' ? allow : noOpinion
    if (subresource === 'eviction') return verb === 'create' ? allow : noOpinion
    if (subresource !== '') return noOpinion
    switch (verb) {
      case 'get':
        return this.#gettable(attributes, node)
      case 'list':
      case 'watch':
        return selects(attributes, 'spec.nodeName', node)
          ? allow
          : noOpinionBecause('can only list/watch pods with spec.nodeName field selector')
      // NodeRestriction admission limits these to the node's mirror pods.
      case 'create':
      case 'delete':
        return allow
      default:
        return noOpinion
    }
  }

  #certificateRequest(attributes: Attributes, node: string): AuthorizationResult {
    if (!isEnabled('PodCertificateRequest', this.#release)) return noOpinion
    if (attributes.subresource !== '')
      return noOpinionBecause('nodes may not access the status subresource of PodCertificateRequests')
    switch (attributes.verb) {
      // NodeRestriction admission limits this to the node's pods.
      case 'create':
        return allow
      case 'get':
        return this.#related(attributes, node)
      case 'list':
      case 'watch':
        return selects(attributes, 'spec.nodeName', node)
          ? allow
          : noOpinionBecause('can only list/watch podcertificaterequests with nodeName field selector')
      default:
        return noOpinionBecause(`nodes may not ${attributes.verb} podcertificaterequests`)
    }
  }

  #slice(attributes: Attributes, node: string): AuthorizationResult {
    if (attributes.subresource !== '') return noOpinionBecause('cannot authorize ResourceSlice subresources')
    switch (attributes.verb) {
      case 'create':
        return allow
      case 'get':
      case 'update':
      case 'patch':
      case 'delete':
        return this.#related(attributes, node)
      case 'list':
      case 'watch':
      case 'deletecollection':
        return selects(attributes, 'spec.nodeName', node)
          ? allow
          : noOpinionBecause('can only list/watch/deletecollection resourceslices with nodeName field selector')
      default:
        return noOpinionBecause(
          'only the following verbs are allowed for a ResourceSlice: get, watch, list, create, update, patch, delete, deletecollection',
        )
    }
  }
}

function authorizeNode({ verb, subresource, name }: Attributes, node: string): AuthorizationResult {
  if (subresource === 'status') return verb === 'update' || verb === 'patch' ? allow : noOpinion
  if (subresource !== '') return noOpinion
  // NodeRestriction admission limits a kubelet to its own Node.
  if (verb === 'create' || verb === 'update' || verb === 'patch') return allow
  if (verb !== 'get' && verb !== 'list' && verb !== 'watch') return noOpinion
  if (name === node) return allow
  return noOpinionBecause(
    name === ''
      ? `node '${node}' cannot read all nodes, only its own Node object`
      : `node '${node}' cannot read '${name}', only its own Node object`,
  )
}

function selects({ fieldSelector }: Attributes, field: string, value: string): boolean {
  return fieldSelector?.some((term) => term.field === field && term.equals && term.value === value) ?? false
}

function noOpinionBecause(reason: string): AuthorizationResult {
  return { decision: 'no-opinion', reason }
}
