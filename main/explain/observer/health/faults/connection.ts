import { failingCalls, type FailingCall } from '../../../../api/client/failing-calls.ts'
import { runtimeState } from '../../../../node/runtime/state.ts'
import { prose, type Prose } from '../../../../text/marked-text.ts'
import { bootedAt } from '../facts/cluster.ts'
import { apiIdentityOf, certificatesOfInstance, kubeconfigOf, type FoundCertificate } from '../facts/identity.ts'
import { containersOf, type Instance, type PlacedInstance } from '../facts/instances.ts'
import { isField } from '../facts/file-fields.ts'
import { sourceAt } from '../facts/sources.ts'
import { isAnonymous } from './call-failure.ts'
import { blameAuthorizer, blameConnection, blameCredentials } from './client-causes.ts'
import { partitionFault } from './partition.ts'
import { blamed, findSetting, placesIn, suspectsOf, wholeFile } from './places.ts'
import {
  causedBy,
  code,
  degraded,
  faultOf,
  partial,
  readLog,
  step,
  stoppedAt,
  subjectOf,
  quoting,
  type HealthContext,
  type HealthVerdict,
  type Fault,
  type Quote,
} from './fault.ts'

const unreachable = 'cannot reach the API server'
/** Shorter failures are part of a normal start. */
const persistentMs = 4_000
const bindingRetryMs = 15_000
/** A new kubelet is anonymous until its certificate is signed, which may take this long. */
const bootstrapMs = 30_000

/** A request that the authorizer refused. */
interface Denial {
  readonly user: string
  readonly verb: string
  readonly resource: string
}

const isStaticPodOrKubelet = ({ manifest, component }: Instance): boolean =>
  manifest !== undefined || component === 'kubelet'

/**
 * Explains why none of the API servers that the instance uses can serve it. The result is undefined if one of them can,
 * and 'starting' if one of them is still starting.
 */
export function apiServerOutage(context: HealthContext, instance: Instance): HealthVerdict {
  const { node } = instance
  const all = context.instances['api-server']
  // On a control plane node, these use the node's own API server.
  const local = isStaticPodOrKubelet(instance) ? all.filter((server) => server.node === node) : []
  // They also write leases and status, whereas CoreDNS and kube-proxy can work by reading alone.
  const needsWrites = isStaticPodOrKubelet(instance)
  const verdicts = (local.length > 0 ? local : all).map((server): HealthVerdict => {
    const verdict = context.verdictOf(server)
    if (verdict === 'starting') return verdict
    if (verdict?.extent === 'read-only' && needsWrites)
      return causedBy(server, verdict, 'degraded', 'cannot write to the API')
    if (verdict && !verdict.extent) return causedBy(server, verdict, 'degraded', unreachable)
    return node && partitionFault(context, node.machine, server.node!.machine, unreachable)
  })
  if (verdicts.length === 0 || verdicts.includes(undefined)) return undefined
  return verdicts.includes('starting') ? 'starting' : { ...faultOf(verdicts[0])!, extent: 'stale' }
}

export function failingCallsOf(instance: PlacedInstance): FailingCall[] {
  const { machine } = instance.node
  if (instance.component !== 'dns')
    return failingCalls(machine.stack).filter(({ caller }) => caller.name === instance.process)
  const stack = runtimeState(machine).sandboxes.get(containersOf(instance)[0]?.sandboxId ?? '')?.stack
  return stack ? failingCalls(stack) : []
}

export function certificateFault(
  context: HealthContext,
  instance: PlacedInstance,
  certificate: FoundCertificate,
  since: number,
): Fault {
  const { path, problem, command, setting, flaw } = certificate
  const source = sourceAt(context.cluster, instance, path)
  const embedded = source && placesIn(source, (field) => isField(field, `${setting}-data`))[0]
  const file = embedded?.suspect ?? (source && wholeFile(source))
  const referrer = suspectsOf(embedded ? undefined : findSetting(context, instance, setting))
  const contents = file ? [file] : []
  const cause = prose`${subjectOf(instance)} uses the certificate in ${code(path)}, which ${problem}.`
  // A good certificate of another CA or use is more likely the wrong file than a damaged one.
  const isOtherFile = flaw === 'unknown-authority' || flaw === 'rejected' || flaw === 'missing'
  return {
    ...degraded('bad-certificate', since, cause, step('Read the certificate', command)),
    suspects: isOtherFile ? [...referrer, ...contents] : [...contents, ...referrer],
  }
}

/** Finds the oldest of the instance's API calls that have failed for longer than a normal start explains. */
export function persistentFailure(
  { disturbedAt, now }: HealthContext,
  instance: PlacedInstance,
): FailingCall | undefined {
  const calls = failingCallsOf(instance).filter((call) => {
    const { code: status, since, previousAt, lastAt } = call
    if (lastAt - since < persistentMs) return false
    if (isAnonymous(call) && now - since < bootstrapMs) return false
    // An API server that has just started may refuse a client that it accepts a moment later.
    const isRefused = status === 401 || status === 403
    if (isRefused) return lastAt > disturbedAt + persistentMs
    // Plain HTTP to a TLS port gets a 400. Any other status shows that the connection works.
    const isConnectionFailure = status === undefined || status === 400
    if (!isConnectionFailure) return false
    // The last failure may be the timeout of a call from before things settled, so the one before it has to be late too.
    return previousAt > Math.max(disturbedAt, bootedAt(instance.node)) + persistentMs
  })
  return calls.sort((a, b) => a.since - b.since)[0]
}

/** One of several API servers that rejects what the others accept. */
function oddServerFault(context: HealthContext): Fault | undefined {
  for (const server of context.instances['api-server']) {
    const root = faultOf(context.verdictOf(server))
    if (root?.code === 'replicas-differ')
      return { ...causedBy(server, root, 'degraded', 'partly working'), extent: 'partial', isError: true }
  }
  return undefined
}

/** The fault of an instance that runs, but whose calls fail. */
function callFault(
  context: HealthContext,
  instance: PlacedInstance,
  {
    code: causeCode,
    since,
    cause,
    summary,
  }: Pick<Fault, 'code' | 'since'> & { cause: Prose | Quote; summary?: Fault['summary'] },
): Fault {
  const fault = degraded(causeCode, since, cause, readLog(context, instance), summary)
  return instance.component === 'dns' ? fault : { ...fault, extent: 'stale' }
}

function unauthenticatedFault(
  context: HealthContext,
  instance: PlacedInstance,
  { message, since }: FailingCall,
): Fault {
  const known = credentialFault(context, instance, since) ?? oddServerFault(context)
  if (known) return known
  const cause = quoting(prose`The API server rejects the credentials of ${subjectOf(instance)}`, message)
  const symptom = callFault(context, instance, { code: 'unauthenticated', since, cause })
  return blamed(symptom, blameCredentials(context, instance), [
    'the API server answers',
    'the component has no client certificate that has expired or that another CA signed',
  ])
}

function forbiddenFault(context: HealthContext, instance: PlacedInstance, denial: Denial, since: number): Fault {
  const cause = forbiddenText(instance, denial)
  const { user } = denial
  // Each controller has its own service account, so the others keep working.
  const isOneController = instance.component === 'controllers' && user.startsWith('system:serviceaccount:')
  const refused = isOneController
    ? { ...partial('forbidden', since, cause, readLog(context, instance)), isError: true }
    : callFault(context, instance, { code: 'forbidden', since, cause })
  const blame = blameAuthorizer(context, instance, user)
  return blame ? blamed(refused, blame) : { ...refused, forbiddenUser: user }
}

/** CoreDNS calls the `kubernetes` Service, so it needs its node's kube-proxy, and may be sent to any API server. */
function servicePathFault(context: HealthContext, instance: PlacedInstance): Fault | undefined {
  const proxy = context.instances['kube-proxy'].find(({ node }) => node === instance.node)
  const proxyFault = proxy && faultOf(context.verdictOf(proxy))
  if (proxyFault) return causedBy(proxy, proxyFault, 'degraded', unreachable)
  for (const server of context.instances['api-server']) {
    const root = faultOf(context.verdictOf(server))
    if (root?.isError) return causedBy(server, root, 'degraded', unreachable)
  }
  return undefined
}

function noAnswerFault(context: HealthContext, instance: PlacedInstance, call: FailingCall): Fault {
  const config = kubeconfigOf(context.cluster, instance)
  const withoutRequest = call.message.replace(/^(GET|PUT|POST) \S+ /, '')
  const cause = quoting(
    prose`${subjectOf(instance)} cannot connect to the API server${config ? prose` with the kubeconfig ${code(config.path)}` : ''}`,
    withoutRequest,
  )
  const symptom = callFault(context, instance, { code: 'no-answer', since: call.since, cause, summary: unreachable })
  return blamed({ ...symptom, values: config && [config.path] }, blameConnection(context, instance, call), [
    'an API server is running',
    'no network partition separates the component from the API server',
  ])
}

/** Explains why a running instance's calls to a working API server keep failing. */
export function clientFault(context: HealthContext, instance: PlacedInstance): Fault | undefined {
  const call = persistentFailure(context, instance)
  if (!call) return undefined
  if (call.code === 401 || isAnonymous(call)) return unauthenticatedFault(context, instance, call)
  if (call.cause?.reason === 'forbidden') return forbiddenFault(context, instance, call.cause, call.since)
  // Admission refused an object, which its own finding explains.
  if (call.code === 403) return undefined
  const onPath = instance.component === 'dns' ? servicePathFault(context, instance) : undefined
  return onPath ?? noAnswerFault(context, instance, call)
}

function forbiddenText(instance: Instance, { user, verb, resource }: Denial): Prose {
  return prose`${subjectOf(instance)} lacks an RBAC permission. Its user ${code(user)} is not allowed to ${verb} ${code(resource)}.`
}

/** Open watches outlast a lost permission, so a scheduler first notices it when it binds. It retries within 10 s. */
export function bindingFault(context: HealthContext, instance: PlacedInstance): Fault | undefined {
  const { cluster, now } = context
  for (const { caller, failure, since, lastAt } of cluster.evidence().calls) {
    if (caller.type !== 'client' || failure.type !== 'api' || failure.request.subresource !== 'binding') continue
    const { user } = caller
    if (now - lastAt > bindingRetryMs) continue
    if (user !== apiIdentityOf(cluster, instance, certificatesOfInstance(cluster, instance))?.user) continue
    const cause = forbiddenText(instance, { user, verb: failure.request.verb, resource: 'pods/binding' })
    return { ...degraded('forbidden', since, cause, readLog(context, instance)), forbiddenUser: user }
  }
  return undefined
}

export function credentialFault(
  context: HealthContext,
  instance: PlacedInstance,
  since = stoppedAt(context, instance),
): Fault | undefined {
  const bad = certificatesOfInstance(context.cluster, instance).find(
    ({ setting, problem }) => setting === 'client-certificate' && problem,
  )
  return bad && certificateFault(context, instance, bad, since)
}
