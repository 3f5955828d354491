import type { LinkCause } from '../../../../../preload/contract/cause-codes.ts'
import type { LinkFailure } from '../../../../../preload/contract/component-health.ts'
import type { ShellCommand } from '../../../../../preload/contract/finding.ts'
import { listenerGap } from '../../../diagnosis/judges/connection.ts'
import { hostPort, type Endpoint } from '../../../../kernel/network/connection.ts'
import type { CallFailure } from '../../recording/contacts.ts'
import type { ObservedNode } from '../facts/cluster.ts'
import { onNode } from '../facts/commands.ts'
import { certificatesOfInstance, type FoundCertificate } from '../facts/identity.ts'
import { isPlaced, runningProcess, type Instance, type PlacedInstance } from '../facts/instances.ts'
import { mountedFile, settingsOf } from '../facts/settings.ts'
import { checkFlags, code, repair, step, subjectOf, type HealthContext } from './fault.ts'
import type { FailureCause } from '../../../../kernel/failure-cause.ts'
import type { CertificateSigningRequest } from '../../../../api/generated/types.ts'
import { prose, type Prose } from '../../../../text/marked-text.ts'

/** For each kind of server, the settings that name its port and the certificates on both sides. */
const serverKinds = {
  'api-server': {
    title: 'the API server',
    port: [6443, '--secure-port'],
    serving: '--tls-cert-file',
    clientCas: ['--client-ca-file'],
    trusted: 'certificate-authority',
    presented: 'client-certificate',
  },
  etcd: {
    title: 'etcd',
    port: [2379, '--listen-client-urls'],
    serving: '--cert-file',
    clientCas: ['--trusted-ca-file'],
    trusted: '--etcd-cafile',
    presented: '--etcd-certfile',
  },
  kubelet: {
    title: 'the kubelet',
    port: [10_250, '--port', 'port'],
    serving: 'serving',
    clientCas: ['--client-ca-file', 'authentication.x509.clientCAFile'],
    trusted: '--kubelet-certificate-authority',
    presented: '--kubelet-client-certificate',
  },
} as const

export type ServerKind = keyof typeof serverKinds

export interface FailedCall extends CallFailure {
  /** Undefined for kubectl. */
  readonly client: PlacedInstance | undefined
  readonly from: ObservedNode
  readonly kind: ServerKind
  readonly to: Endpoint
}

type Explained = Pick<LinkFailure, 'code' | 'cause' | 'next'>

const firstCallMs = 100

const labels: Readonly<Record<LinkCause, string>> = {
  'no-server': 'No server',
  'no-answer': 'No answer',
  'no-route': 'No route',
  'no-runtime': 'No runtime',
  'no-kubeconfig': 'No kubeconfig',
  'unknown-host': 'Unknown host',
  'wrong-address': 'Wrong address',
  'wrong-port': 'Wrong port',
  'tls-required': 'TLS required',
  'no-tls': 'No TLS',
  'no-certificate': 'No certificate',
  'unknown-authority': 'Unknown CA',
  'missing-name': 'Missing name',
  expired: 'Expired',
  'bad-certificate': 'Bad certificate',
  'no-identity': 'No identity',
  unauthenticated: 'Unknown user',
  forbidden: 'No rights',
}

export const labelled = (cause: LinkCause): Pick<LinkFailure, 'code' | 'reason'> => ({
  code: cause,
  reason: labels[cause],
})

/** Finds the instance on the machine that a client dialed. */
export function serverAt(
  { instances }: HealthContext,
  kind: ServerKind,
  from: ObservedNode,
  { address }: Endpoint,
): PlacedInstance | undefined {
  const isLocal = address.startsWith('127.') || address === '::1'
  return instances[kind]
    .filter(isPlaced)
    .find(({ node }) => (isLocal ? node === from : node.machine.stack.owns(address)))
}

/** Says why a call failed, from its error and the files of both sides. Undefined if the obstacle has gone since. */
export function explainFailure(context: HealthContext, call: FailedCall): LinkFailure | undefined {
  const { message, since, lastAt, kind, from, to } = call
  const server = serverAt(context, kind, from, to)
  const startOf = (instance: Instance | undefined): number =>
    (instance && (runningProcess(instance)?.startedAt ?? instance.launch?.time)) ?? 0
  // A client in a crash loop needs a moment to fail again.
  const isRetrying = context.now - startOf(call.client) < firstCallMs
  if (startOf(server) > lastAt || (startOf(call.client) > lastAt && !isRetrying)) return undefined
  // Behind a load balancer, the address is that of no server.
  const likely = server ?? context.instances[kind].find(isPlaced)
  const finding =
    rightsFinding(call) ??
    kubeconfigFinding(call) ??
    portFinding(context, call, server) ??
    (likely && (servingFinding(context, call, likely) ?? credentialFinding(context, call, likely))) ??
    dialFinding(context, call, server)
  return finding && { ...finding, ...labelled(finding.code), error: message, since }
}

const clientName = ({ client, from }: FailedCall): Prose =>
  client ? subjectOf(client) : prose`${code('kubectl')} on ${code(from.spec.name)}`
const listPorts = (node: ObservedNode): LinkFailure['next'] =>
  step('List the node’s open ports', onNode(node, 'ss', '-ltn'))

function certificateOf(
  { cluster }: HealthContext,
  instance: PlacedInstance | undefined,
  ...settings: string[]
): FoundCertificate | undefined {
  return instance && certificatesOfInstance(cluster, instance).find(({ setting }) => settings.includes(setting))
}

export const isAnonymous = ({ cause }: Pick<CallFailure, 'cause'>): boolean =>
  cause?.reason === 'forbidden' && cause.user === 'system:anonymous'

function rightsFinding(call: FailedCall): Explained | undefined {
  if (call.cause?.reason !== 'forbidden' || isAnonymous(call)) return undefined
  const { user, verb, resource } = call.cause
  const target = code(resource)
  const command: ShellCommand = call.client
    ? { words: ['kubectl', 'auth', 'can-i', '--list', `--as=${user}`] }
    : onNode(call.from, 'kubectl', 'auth', 'whoami')
  return {
    code: 'forbidden',
    cause: prose`${clientName(call)} authenticates as ${code(user)}, and that user is not allowed to ${verb} ${target}.`,
    next: step(call.client ? 'List that user’s permissions' : 'Show the user and its groups', command),
  }
}

function kubeconfigFinding(call: FailedCall): Explained | undefined {
  if (call.client || call.to.port !== 8080) return undefined
  return {
    code: 'no-kubeconfig',
    cause: prose`${clientName(call)} calls ${code('localhost:8080')}. It uses that default address when no kubeconfig names a server.`,
    next: step('Show kubectl’s configuration', onNode(call.from, 'kubectl', 'config', 'view')),
  }
}

function portFinding(
  { cluster }: HealthContext,
  call: FailedCall,
  server: PlacedInstance | undefined,
): Explained | undefined {
  if (!server || !runningProcess(server)) return undefined
  const {
    title,
    port: [usual, ...names],
  } = serverKinds[call.kind]
  const value = settingsOf(cluster, server).find(({ name }) => names.some((each) => each === name))?.value
  const ports = value?.match(/\d+(?=\/?(,|$))/g)?.map(Number) ?? [usual]
  const open = server.node.machine.stack.listening().filter(({ port }) => ports.includes(port))
  const gap = listenerGap(open, { protocol: 'tcp', ...call.to })
  const calls = prose`${clientName(call)} calls ${code(hostPort(call.to))}, but ${title} listens`
  if (gap?.type === 'other-ports' && !ports.includes(call.to.port))
    return {
      code: 'wrong-port',
      cause: prose`${calls} on port ${code(open[0]?.port ?? usual)}.`,
      next: listPorts(server.node),
    }
  if (gap?.type !== 'other-address' || call.cause?.reason !== 'refused') return undefined
  return { code: 'wrong-address', cause: prose`${calls} only on ${code(gap.address)}.`, next: listPorts(server.node) }
}

/** Without the current time, which would change the sentence at every attempt. */
export function trustText({ problem, text }: Extract<FailureCause, { reason: 'untrusted' }>): string {
  return problem === 'expired' || problem === 'not-yet-valid'
    ? 'x509: certificate has expired or is not yet valid'
    : text
}

/** No controller approves a kubelet's request for a serving certificate. */
function pendingServingRequest({ cluster }: HealthContext, { node }: PlacedInstance): string | undefined {
  return cluster.objects
    .list<CertificateSigningRequest>({ group: 'certificates.k8s.io', kind: 'CertificateSigningRequest' })
    .findLast(
      ({ spec, status }) =>
        spec.signerName === 'kubernetes.io/kubelet-serving' &&
        spec.username === `system:node:${node.spec.name}` &&
        !status?.conditions?.length,
    )?.metadata.name
}

/** Explains a client that rejects the server, or that gets no certificate from it. */
function servingFinding(context: HealthContext, call: FailedCall, server: PlacedInstance): Explained | undefined {
  const { cause, client } = call
  const { title, serving, trusted } = serverKinds[call.kind]
  const who = clientName(call)
  const flags = checkFlags(server, 'cert')
  if (cause?.reason === 'tls-required')
    return { code: 'tls-required', cause: prose`${who} uses ${code('http')}, but ${title} expects TLS.`, next: flags }
  if (cause?.reason === 'no-tls')
    return {
      code: 'no-tls',
      cause: prose`${who} uses ${code('https')}, but ${title} does not answer with TLS.`,
      next: flags,
    }
  if (cause?.reason === 'no-server-certificate') {
    const request = call.kind === 'kubelet' ? pendingServingRequest(context, server) : undefined
    const opening = prose`${who} cannot set up TLS, because ${title} has no serving certificate.`
    if (!request) return { code: 'no-certificate', cause: opening, next: flags }
    const approve = repair('Approve the certificate signing request', {
      words: ['kubectl', 'certificate', 'approve', request],
    })
    return {
      code: 'no-certificate',
      cause: prose`${opening} Its certificate signing request ${code(request)} is waiting for approval.`,
      next: approve,
    }
  }
  if (cause?.reason !== 'untrusted') return undefined

  const certificate = certificateOf(context, server, serving)
  const path = certificate && mountedFile(context.cluster, server, certificate.path).hostPath
  const next = path
    ? step(
        'Read the server’s certificate',
        onNode(server.node, 'openssl', 'x509', '-noout', '-issuer', '-enddate', '-ext', 'subjectAltName', '-in', path),
      )
    : flags
  if (cause.problem === 'unknown-authority') {
    const issuer = certificate?.details?.issuer
    const own = certificateOf(context, client, trusted)?.details?.commonName
    const trustedCa = own === issuer ? 'another CA of the same name' : prose`the CA ${code(own ?? '')}`
    const instead = own ? prose` It trusts ${trustedCa} instead.` : ''
    return {
      code: 'unknown-authority',
      cause: prose`${who} does not trust the CA${issuer ? prose` ${code(issuer)}` : ''} that signed ${title}’s certificate.${instead}`,
      next,
    }
  }
  if (cause.problem === 'name') {
    const names = certificate?.details?.alternativeNames.join(', ')
    const has = names
      ? prose`is valid only for ${code(names)}`
      : 'does not list that name among its subject alternative names'
    return {
      code: 'missing-name',
      cause: prose`${who} calls ${code(cause.name)}, but ${title}’s certificate ${has}.`,
      next,
    }
  }
  if (cause.problem === 'expired')
    return { code: 'expired', cause: prose`${who} rejects ${title}’s certificate, which has expired.`, next }
  return {
    code: 'bad-certificate',
    cause: prose`${who} rejects ${title}’s certificate: ${code(trustText(cause))}`,
    next,
  }
}

/** Explains a server that rejects the client. */
function credentialFinding(context: HealthContext, call: FailedCall, server: PlacedInstance): Explained | undefined {
  const presentsNone = isAnonymous(call) || call.cause?.reason === 'certificate-required'
  if (call.status !== 401 && !presentsNone && call.cause?.reason !== 'certificate-refused') return undefined
  const { title, presented, clientCas } = serverKinds[call.kind]
  const who = clientName(call)
  const certificate = certificateOf(context, call.client, presented)
  const flags = checkFlags(server, 'ca-file')
  if (certificate?.problem) {
    const { flaw, problem, details, command } = certificate
    const next = step('Read the client’s certificate', command)
    if (flaw === 'unknown-authority')
      return {
        code: 'unknown-authority',
        cause: prose`${who} presents a certificate from ${code(details!.issuer)}, a CA that ${title} does not trust.`,
        next,
      }
    return {
      code: flaw === 'expired' ? 'expired' : 'bad-certificate',
      cause: prose`The client certificate of ${who} ${problem}.`,
      next,
    }
  }
  if (certificate && !certificateOf(context, server, ...clientCas))
    return {
      code: 'unknown-authority',
      cause: prose`${who} presents a certificate, but ${title} cannot verify it, because ${code(clientCas[0])} is not set.`,
      next: flags,
    }
  return presentsNone || (!certificate && call.kind !== 'api-server')
    ? { code: 'no-identity', cause: prose`${who} presents no credentials that ${title} can use.`, next: flags }
    : { code: 'unauthenticated', cause: prose`${who} presents credentials that ${title} does not accept.`, next: flags }
}

function dialFinding(
  { instances }: HealthContext,
  call: FailedCall,
  server: PlacedInstance | undefined,
): Explained | undefined {
  const { cause, from, to, kind } = call
  const { title } = serverKinds[kind]
  if (cause?.reason === 'unknown-host')
    return {
      code: 'unknown-host',
      cause: prose`${clientName(call)} cannot resolve the name ${code(cause.host)}.`,
      next: step('Read the node’s hosts file', onNode(from, 'cat', '/etc/hosts')),
    }
  if (!cause || !['refused', 'timeout', 'unreachable'].includes(cause.reason)) return undefined
  const calls = prose`${clientName(call)} calls ${code(hostPort(to))}`
  const elsewhere = server ? undefined : instances[kind].find(runningProcess)?.node
  if (elsewhere)
    return {
      code: 'wrong-address',
      cause: prose`${calls}, but ${title} runs on ${code(elsewhere.spec.name)}, at ${code(elsewhere.spec.address)}.`,
      next: listPorts(elsewhere),
    }
  if (cause.reason !== 'refused')
    return {
      code: 'no-answer',
      cause: prose`${calls}, which does not answer.`,
      next: step('Test the connection', onNode(from, 'ping', '-c', '1', '-W', '2', to.address)),
    }
  if (server && runningProcess(server)) return undefined
  return {
    code: 'no-server',
    cause: prose`${calls}, but ${title} ${server ? 'is not running' : 'has not been started'}.`,
    next: listPorts(server?.node ?? from),
  }
}
