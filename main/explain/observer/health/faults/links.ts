import type { Link, LinkFailure, LinkPath } from '../../../../../preload/contract/component-health.ts'
import type { ComponentName } from '../../../../../preload/contract/components.ts'
import { prose } from '../../../../text/marked-text.ts'
import type { Contact } from '../../recording/contacts.ts'
import { onNode } from '../facts/commands.ts'
import { isPlaced, runningProcess, type PlacedInstance } from '../facts/instances.ts'
import { explainFailure, isAnonymous, labelled, serverAt, type ServerKind } from './call-failure.ts'
import { persistentFailure } from './connection.ts'
import { membersUsedBy } from './control-plane.ts'
import { code, degraded, faultOf, step, type HealthContext, type Fault } from './fault.ts'

const failuresMax = 20

/** The path on which each component calls the server that it needs. */
const pathOf: Partial<Record<ComponentName, LinkPath>> = {
  'api-server': 'etcd',
  controllers: 'controllers',
  scheduler: 'scheduler',
  cloud: 'cloud',
  kubelet: 'kubelet',
  'kube-proxy': 'kube-proxy',
}

const isUnanswered = (failure: LinkFailure): boolean => ['no-server', 'no-answer'].includes(failure.code)

function failureOf(
  context: HealthContext,
  contact: Contact,
  kind: ServerKind,
  client?: PlacedInstance,
): LinkFailure | undefined {
  const { failure, to } = contact
  const from = context.cluster.nodes.get(contact.from)
  return failure && from && explainFailure(context, { ...failure, client, from, kind, to })
}

function clientFailure(context: HealthContext, client: PlacedInstance): LinkFailure | undefined {
  const path = pathOf[client.component]
  const contact = path && context.cluster.contacts.get(path, client.name)
  if (!contact) return undefined
  if (path === 'etcd') return failureOf(context, contact, 'etcd', client)
  if (contact.failure && contact.failure.status !== 403) return failureOf(context, contact, 'api-server', client)
  // Refusals alternate with allowed calls, and a few are part of a normal start.
  const call = persistentFailure(context, client)
  const failure = call?.code === 403 ? { ...call, status: 403 } : undefined
  return failureOf(context, { ...contact, failure }, 'api-server', client)
}

/** An instance's failing path, as its own fault. */
export function linkFault(context: HealthContext, client: PlacedInstance): Fault | undefined {
  const failure = clientFailure(context, client)
  if (!failure) return undefined
  const { since, cause, next } = failure
  if (client.component === 'api-server') return degraded(failure.code, since, cause, next, 'cannot reach etcd')
  const refusal = persistentFailure(context, client)?.cause
  const forbiddenUser = refusal?.reason === 'forbidden' && !isAnonymous({ cause: refusal }) ? refusal.user : undefined
  return { ...degraded(failure.code, since, cause, next, 'cannot use the API server'), extent: 'stale', forbiddenUser }
}

function clientLinks(context: HealthContext, client: PlacedInstance): Link[] {
  const { isBare, isByHand, contacts } = context.cluster
  const fault = faultOf(context.verdictOf(client))
  if (!fault && !isBare) return []
  const path = pathOf[client.component]!
  const contact = contacts.get(path, client.name)
  const found = fault && !fault.makesNoCalls ? clientFailure(context, client) : undefined
  // The map already shows a server that is down and a partition.
  const isShown =
    !found || isUnanswered(found) || found.code === 'wrong-address' ? isByHand && !fault?.dependency : true
  const failure = isShown ? found : undefined
  if (!contact || !(failure ?? contact.hasConnected)) return []
  if (path !== 'etcd') return [{ path, machine: client.name, failure }]
  const members = failure ? [] : membersUsedBy(context, client)
  const dialed = serverAt(context, 'etcd', client.node, contact.to) ?? client
  return [...new Set([dialed, ...members])].map(({ name }) => ({ path, machine: name, failure }))
}

/** The paths that end at a kubelet's machine, other than its own calls to the API server. */
function nodeLinks(context: HealthContext, kubelet: PlacedInstance): Link[] {
  const { contacts, isBare } = context.cluster
  const { name: machine, node } = kubelet
  const links: Link[] = []
  const called = contacts.get('to-kubelet', node.spec.address) ?? contacts.get('to-kubelet', machine)
  const caller = called && context.instances['api-server'].filter(isPlaced).find(({ name }) => name === called.from)
  const refusal = caller && failureOf(context, called, 'kubelet', caller)
  if (refusal && !isUnanswered(refusal)) links.push({ path: 'to-kubelet', machine, failure: refusal })
  if (!isBare) return links

  const fault = faultOf(context.verdictOf(kubelet))
  if (fault?.lacksRuntime)
    links.push({
      path: 'cri',
      machine,
      failure: { since: fault.since, cause: fault.cause, next: fault.next, ...labelled('no-runtime'), error: '' },
    })
  else if (runningProcess(kubelet)?.topics().length || contacts.get('kubelet', machine))
    links.push({ path: 'cri', machine })

  if (contacts.get('from-pod', machine)?.hasConnected) links.push({ path: 'from-pod', machine })
  const pods = contacts.get('pods', machine)
  const failure = pods?.failure && {
    ...labelled('no-route'),
    cause: prose`A pod on ${code(machine)} could not reach ${code(pods.to.address)}. Each node needs a route to the pod range of the other node.`,
    error: pods.failure.message,
    since: pods.failure.since,
    next: step('List the node’s routes', onNode(node, 'ip', 'route')),
  }
  return pods ? [...links, { path: 'pods', machine, failure }] : links
}

/** The user's last command. In a ready-made lab a refused command is no news about the cluster. */
function kubectlLinks(context: HealthContext): Link[] {
  const { cluster, instances } = context
  const contact = cluster.contacts.get('kubectl', '')
  if (!cluster.isBare) return []
  const found = contact && failureOf(context, contact, 'api-server')
  const failure = found?.code === 'no-server' ? undefined : found
  if (!failure && !contact?.hasConnected && !cluster.hasOutsideUser()) return []
  return instances['api-server'].map(({ name }, index) => ({
    path: 'kubectl',
    machine: name,
    failure: index === 0 ? failure : undefined,
  }))
}

/** The paths that fail and, where the user installs the cluster, those that have connected. */
export function linksOf(context: HealthContext): Link[] {
  const { instances, cluster } = context
  const links: Link[] = []
  for (const component of Object.keys(pathOf) as ComponentName[])
    for (const client of instances[component].filter(isPlaced)) {
      const own = [...clientLinks(context, client), ...(component === 'kubelet' ? nodeLinks(context, client) : [])]
      links.push(...own.filter(({ failure }) => cluster.isBare || failure))
      if (!cluster.isBare && links.length >= failuresMax) return links
    }
  return [...links, ...kubectlLinks(context)]
}
