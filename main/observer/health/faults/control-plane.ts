import type { ComponentFault } from '../../../../preload/contract/component-health.ts'
import { flagSettings } from '../../../api/machinery/settings/settings.ts'
import { onNode } from '../facts/commands.ts'
import { findFile, readFile } from '../facts/files.ts'
import { certificatesOfInstance } from '../facts/identity.ts'
import { containersOf, isPlaced, runningProcess, type Instance, type PlacedInstance } from '../facts/instances.ts'
import { errorText } from '../facts/logs.ts'
import { flagsOf, mountedFile, valueOf } from '../facts/settings.ts'
import { certificateFault, failingCallsOf, partitionFault } from './connection.ts'
import {
  causedBy,
  checkFlags,
  code,
  degraded,
  faultOf,
  partial,
  readLog,
  step,
  subjectOf,
  type Context,
  type Verdict,
} from './fault.ts'

const electionMs = 10_000
const noEtcd = 'cannot reach etcd'

/** A bad certificate that the process has loaded. A file that changed later has no effect until a restart. */
function loadedCertificateFault(
  context: Context,
  instance: PlacedInstance,
  flags: readonly string[],
): ComponentFault | undefined {
  const startedAt = runningProcess(instance)?.startedAt ?? context.now
  const bad = certificatesOfInstance(context.cluster, instance).find(
    ({ setting, problem, details, path }) =>
      flags.includes(setting) && problem && details && (findFile(instance.node, path)?.mtime ?? 0) <= startedAt,
  )
  if (!bad) return undefined
  const { notAfter } = bad.details!
  return certificateFault(instance, bad, notAfter < context.now ? Math.max(notAfter, startedAt) : startedAt)
}

export function etcdFault(context: Context, instance: PlacedInstance): Verdict {
  const process = runningProcess(instance)!
  const view = process.view('etcd')
  const subject = subjectOf(instance)
  const health = !instance.manifest
    ? readLog(context, instance)
    : step('Ask for its health', onNode(instance.node, 'curl', '-s', '127.0.0.1:2381/health'))
  const hasPeers = context.instances.etcd.length > 1
  const certificate = loadedCertificateFault(
    context,
    instance,
    hasPeers ? ['--cert-file', '--peer-cert-file'] : ['--cert-file'],
  )
  if (certificate) return certificate
  const lines = process.journal.lines()
  if (view?.alarms.length) {
    const since = lines.findLast(({ text }) => /alarm/i.test(text))?.time ?? context.now
    const why = view.alarms.join().includes('NOSPACE') ? ': its database reached the quota' : ''
    const cause = `etcd has raised the alarm ${code([...new Set(view.alarms)].join(', '))}${why}. It refuses writes until the alarm is disarmed.`
    return { ...degraded(since, cause, health, 'read-only'), extent: 'read-only' }
  }
  if (view && !/^0*$/.test(view.leader)) return undefined
  const since = lines.findLast(({ text }) => text.includes('lost leader'))?.time ?? process.startedAt
  if (context.now - since < electionMs) return since === process.startedAt ? 'starting' : undefined
  const voters = view?.raft.members.filter(({ isLearner }) => !isLearner) ?? []
  const lost = voters.flatMap(({ name, peerUrl }) => {
    const peer = context.instances.etcd.find(({ node }) => peerUrl.includes(`//${node!.spec.address}:`))
    if (!peer || !runningProcess(peer)) return `${code(name || peerUrl)} is down`
    return context.cluster.network.isPartitioned(instance.name, peer.name) ? `a partition cuts off ${code(name)}` : []
  })
  if (lost.length > 0 && lost.length * 2 >= voters.length) {
    const cause = `${subject} has lost quorum: it needs ${Math.floor(voters.length / 2) + 1} of ${voters.length} members, but ${lost.join(' and ')}.`
    return degraded(since, cause, health, 'without a leader')
  }
  const error = lines.findLast(({ text }) => text.includes(' error='))
  return degraded(
    since,
    `${subject} finds no leader${error ? `: ${code(errorText(error))}` : '.'}`,
    readLog(context, instance),
    'without a leader',
  )
}

export function membersUsedBy({ instances }: Context, server: PlacedInstance): Instance[] {
  const urls = valueOf(flagsOf(server), '--etcd-servers') ?? ''
  return instances.etcd.filter(
    ({ node, name }) =>
      (node === server.node && /\/\/(127\.0\.0\.1|localhost):/.test(urls)) ||
      [name, node!.spec.address].some((host) => urls.includes(`//${host}:`)),
  )
}

/** Whether an API server has its storage. */
export function storageFault(context: Context, instance: PlacedInstance): Verdict {
  const members = membersUsedBy(context, instance)
  const verdicts = members.map((member) => context.verdictOf(member))
  const root = verdicts.every((each) => faultOf(each) && faultOf(each)!.extent !== 'probe')
    ? faultOf(verdicts[0])
    : undefined
  if (root?.extent === 'read-only')
    return { ...causedBy(members[0]!, root, 'degraded', 'cannot write to etcd'), extent: root.extent }
  if (root) return causedBy(members[0]!, root, 'degraded', noEtcd)
  const process = runningProcess(instance)
  if (process && !process.view('health')?.some((check) => check.startsWith('etcd'))) return undefined
  if (context.cluster.isByHand) return process && 'starting'
  const certificate = loadedCertificateFault(context, instance, ['--etcd-certfile'])
  if (certificate) return { ...certificate, summary: noEtcd }

  const since = process?.startedAt ?? context.now
  const subject = subjectOf(instance)
  const flags = flagsOf(instance)
  const urls = valueOf(flags, '--etcd-servers') ?? ''
  const fault = (cause: string, next = checkFlags(instance, 'etcd')): ComponentFault =>
    degraded(since, cause, next, noEtcd)
  const listening = (members.length > 0 ? members : context.instances.etcd).flatMap(
    (member) => valueOf(flagsOf(member), '--listen-client-urls')?.split(',') ?? [],
  )
  const withoutHost = (url: string): string => url.replace(/\/\/.*:/, '')
  if (
    listening[0] &&
    (members.length === 0 || !urls.split(',').some((url) => listening.map(withoutHost).includes(withoutHost(url))))
  )
    return fault(`${subject} has ${code(`--etcd-servers=${urls}`)}, but etcd listens on ${code(listening[0])}.`)
  const own = authorityFault(context, instance, '--etcd-cafile', 'etcd/ca.crt')
  const [theirs] = members
    .filter(isPlaced)
    .map((member) => authorityFault(context, member, '--trusted-ca-file', 'etcd/ca.crt'))
  // Sides that disagree never connect, and the API server exits soon after each start.
  if (own && !theirs && !verdicts.includes('starting')) return { ...own, summary: noEtcd }
  if (!process) return undefined
  if (verdicts.includes('starting') || context.now - context.disturbedAt < 15_000) return 'starting'
  const wrongCa = own ?? theirs
  if (wrongCa) return { ...wrongCa, summary: noEtcd }
  const error = process.journal.lines().findLast(({ text }) => / err(or)?=/.test(text))
  const cause = `${subject} gets no answer from ${code(urls)}`
  return error ? fault(`${cause}: ${code(errorText(error))}`, readLog(context, instance)) : fault(`${cause}.`)
}

/** Explains rejected certificates by a flag that names another CA than kubeadm's. */
function authorityFault(
  context: Context,
  instance: PlacedInstance,
  flag: string,
  file: string,
): ComponentFault | undefined {
  const path = valueOf(flagsOf(instance), flag) ?? ''
  const wanted = `/etc/kubernetes/pki/${file}`
  if ((mountedFile(context.cluster, instance, path).text ?? '').includes(readFile(instance.node, wanted)?.trim() ?? ''))
    return undefined
  const cause = `${subjectOf(instance)} trusts the wrong CA: it has ${path ? code(`${flag}=${path}`) : `no ${code(flag)}`}, and needs ${code(wanted)}.`
  return degraded(runningProcess(instance)?.startedAt ?? context.now, cause, checkFlags(instance, flag.slice(2)))
}

/** Whether an API server and its clients accept each other's certificates. */
export function apiTlsFault(context: Context, instance: PlacedInstance): ComponentFault | undefined {
  // Without kubeadm's CA to compare with, neither side is the wrong one. Each client's path says what it met.
  if (context.cluster.isByHand) return undefined
  const { scheduler, controllers, kubelet } = context.instances
  const clients = [scheduler, controllers, kubelet].flatMap(
    (all) => all.find(({ node }) => node === instance.node) ?? [],
  )
  const calls = clients.filter(isPlaced).map(failingCallsOf)
  const serving = loadedCertificateFault(context, instance, ['--tls-cert-file'])
  if (serving) return serving
  const { startedAt } = runningProcess(instance)!
  const rejections = calls.flatMap(
    (each) => each.find(({ message, lastAt }) => message.includes('x509') && lastAt > startedAt) ?? [],
  )
  if (rejections.length > 1) {
    const cause = `Clients reject the certificate that ${subjectOf(instance)} loaded: ${code(rejections[0]!.message.replace(/^.*x509: |: current time.*/g, ''))}`
    return degraded(startedAt, cause, step('Connect as a client', { words: ['kubectl', 'get', '--raw', '/readyz'] }))
  }
  const wrongCa =
    calls.flat().some((call) => call.code === 401 || call.code === 403) &&
    authorityFault(context, instance, '--client-ca-file', 'ca.crt')
  if (wrongCa) return wrongCa
  const client = loadedCertificateFault(context, instance, ['--kubelet-client-certificate', '--proxy-client-cert-file'])
  return client && partial(client.since, client.cause, client.next)
}

export function disabledControllersFault(instance: PlacedInstance): ComponentFault | undefined {
  const value =
    valueOf(flagSettings(instance.launch?.context.argv ?? containersOf(instance)[0]?.command ?? []), '--controllers') ??
    '*'
  const names = value.split(',')
  const off = names.filter((name) => name.startsWith('-')).map((name) => code(name.slice(1)))
  if (names.includes('*') && off.length === 0) return undefined
  const which = names.includes('*') ? off.join(', ') : `every controller but ${code(value)}`
  return partial(
    runningProcess(instance)!.startedAt,
    `The flag ${code('--controllers')} of ${subjectOf(instance)} turns off ${which}.`,
    checkFlags(instance, 'controllers='),
  )
}

export function providerFault(context: Context, instance: PlacedInstance): ComponentFault | undefined {
  const { cluster } = context
  const summary = 'cannot reach the cloud'
  const cutOff = partitionFault(context, instance.node.machine, cluster.cloud!, summary)
  if (cutOff) return cutOff
  const errorRate = cluster
    .cloud!.processes()
    .map((process) => process.view('cloud'))
    .find(Boolean)?.trouble.errorRate
  if (!errorRate) return undefined
  const cause = `The cloud provider’s API fails ${Math.round(errorRate * 100)} % of calls, because of an injected fault.`
  const next = readLog(context, instance)
  return errorRate < 1
    ? partial(cluster.lastFaultAt(), cause, next)
    : degraded(cluster.lastFaultAt(), cause, next, summary)
}
