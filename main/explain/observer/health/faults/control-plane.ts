import { flagSettings } from '../../../../api/machinery/settings/settings.ts'
import { proseList } from '../../../../api/machinery/prose-list.ts'
import { onNode } from '../facts/commands.ts'
import { editsOf, findFile } from '../facts/files.ts'
import { certificatesOfInstance } from '../facts/identity.ts'
import { containersOf, isPlaced, runningProcess, type Instance, type PlacedInstance } from '../facts/instances.ts'
import { lastError } from '../facts/logs.ts'
import { flagsOf, valueOf } from '../facts/settings.ts'
import { certificateFault, failingCallsOf } from './connection.ts'
import type { EtcdView } from '../../../../../preload/contract/topics/etcd.ts'
import type { FailureCause } from '../../../../kernel/failure-cause.ts'
import { hostPort } from '../../../../kernel/network/connection.ts'
import { sourceAt } from '../facts/sources.ts'
import { trustText } from './call-failure.ts'
import { blameOtherFile } from './client-causes.ts'
import { blameOn } from './exit-causes.ts'
import { partitionFault } from './partition.ts'
import { blamed, findSetting, flagPlace, suspectsOf, wholeFile, type Blame } from './places.ts'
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
  quoting,
  type HealthContext,
  type HealthVerdict,
  type Fault,
  type Quote,
} from './fault.ts'
import type { FailingCall } from '../../../../api/client/failing-calls.ts'
import { joined, prose, type Prose } from '../../../../text/marked-text.ts'

const electionMs = 10_000
const noEtcd = 'cannot reach etcd'

/** A bad certificate that the process has loaded. A file that changed later has no effect until a restart. */
function loadedCertificateFault(
  context: HealthContext,
  instance: PlacedInstance,
  flags: readonly string[],
): Fault | undefined {
  const startedAt = runningProcess(instance)?.startedAt ?? context.now
  const isLoaded = (path: string): boolean =>
    (findFile(instance.node, path)?.mtime ?? 0) <= startedAt ||
    editsOf(instance.node).some((edit) => edit.path === path && edit.time > startedAt)
  const bad = certificatesOfInstance(context.cluster, { ...instance, asOf: startedAt }).find(
    ({ setting, problem, details, path }) => flags.includes(setting) && problem && details && isLoaded(path),
  )
  if (!bad) return undefined
  const { notAfter } = bad.details!
  return certificateFault(context, instance, bad, notAfter < context.now ? Math.max(notAfter, startedAt) : startedAt)
}

export function etcdFault(context: HealthContext, instance: PlacedInstance): HealthVerdict {
  const process = runningProcess(instance)!
  const view = process.view('etcd')
  const subject = subjectOf(instance)
  const health = !instance.manifest
    ? readLog(context, instance)
    : step('Ask etcd for its health', onNode(instance.node, 'curl', '-s', '127.0.0.1:2381/health'))
  const hasPeers = context.instances.etcd.length > 1
  const certificate = loadedCertificateFault(
    context,
    instance,
    hasPeers ? ['--cert-file', '--peer-cert-file'] : ['--cert-file'],
  )
  if (certificate) return certificate
  const lines = process.journal.lines()
  if (view?.alarms.length) return alarmFault(context, instance, view, health)
  if (view && !/^0*$/.test(view.leader)) return undefined
  const since = view?.leaderLostAt ?? process.startedAt
  if (context.now - since < electionMs) return since === process.startedAt ? 'starting' : undefined
  const voters = view?.raft.members.filter(({ isLearner }) => !isLearner) ?? []
  const lost = voters.flatMap(({ name, peerUrl }) => {
    const peer = context.instances.etcd.find(({ node }) => peerUrl.includes(`//${node!.spec.address}:`))
    if (!peer?.node || !runningProcess(peer)) return { name: name || peerUrl, cut: undefined }
    const cut = partitionFault(context, instance.node.machine, peer.node.machine, 'without a leader')
    return cut ? { name, cut } : []
  })
  if (lost.length > 0 && lost.length * 2 >= voters.length) {
    const needs = `It needs ${Math.floor(voters.length / 2) + 1} of its ${voters.length} members`
    const cut = lost.find((each) => each.cut)?.cut
    if (cut) return { ...cut, next: health }
    const losses = lost.map(({ name }) => prose`${code(name)} is down`)
    const cause = prose`${subject} has lost its quorum. ${needs}, but ${joined(losses, ' and ')}.`
    return { ...degraded('no-leader', since, cause, health, 'without a leader'), id: 'etcd/quorum' }
  }
  const error = lastError(lines)
  const cause = quoting(prose`${subject} cannot find a leader`, error)
  const checked = ['a majority of the members are running', 'no network partition separates the members']
  return { ...degraded('no-leader', since, cause, readLog(context, instance), 'without a leader'), checked }
}

const mebibytes = (bytes: number): string => `${Number((bytes / 1_048_576).toPrecision(3))} MiB`

/** An alarm is replicated, so all members share the fault. */
function alarmFault(context: HealthContext, instance: PlacedInstance, view: EtcdView, next: Fault['next']): Fault {
  const alarms = code([...new Set(view.alarms)].join(', '))
  const fault = (cause: Prose): Fault => ({
    ...degraded('alarm', context.now, cause, next, 'read-only'),
    extent: 'read-only',
    id: 'etcd/alarm',
  })
  if (!view.alarms.includes('NOSPACE'))
    return fault(prose`etcd has raised the alarm ${alarms}. It refuses writes until the alarm is disarmed.`)
  const members = context.instances.etcd.filter(isPlaced).flatMap((member) => {
    const own = runningProcess(member)?.view('etcd')
    return own ? { member, ...own } : []
  })
  const [fullest = { member: instance, ...view }] = members.sort(
    (a, b) => b.dbSizeBytes / b.quotaBytes - a.dbSizeBytes / a.quotaBytes,
  )
  const { member, dbSizeBytes, dbSizeInUseBytes, quotaBytes } = fullest
  const sizes = `etcd’s database takes ${mebibytes(dbSizeBytes)}, of which ${mebibytes(dbSizeInUseBytes)} is in use. Its quota is ${mebibytes(quotaBytes)}.`
  // The write that raised the alarm was refused, so a full database can be just below its quota.
  const hasRoom = dbSizeBytes < quotaBytes * 0.8
  const advice = hasRoom
    ? 'The database has room again, so disarm the alarm.'
    : 'Raise the quota, or compact and defragment the database. Then disarm the alarm.'
  const suspects = hasRoom ? undefined : suspectsOf(findSetting(context, member, '--quota-backend-bytes'))
  return {
    ...fault(prose`etcd has raised the alarm ${alarms}, and refuses writes. ${advice}`),
    consequence: sizes,
    suspects,
    needsMore: true,
  }
}

export function membersUsedBy({ instances }: HealthContext, server: PlacedInstance): Instance[] {
  const urls = valueOf(flagsOf(server), '--etcd-servers') ?? ''
  return instances.etcd.filter(
    ({ node, name }) =>
      (node === server.node && /\/\/(127\.0\.0\.1|localhost):/.test(urls)) ||
      [name, node!.spec.address].some((host) => urls.includes(`//${host}:`)),
  )
}

/** Explains why an API server cannot use etcd. */
export function storageFault(context: HealthContext, instance: PlacedInstance): HealthVerdict {
  const members = membersUsedBy(context, instance)
  const verdicts = members.map((member) => context.verdictOf(member))
  const root = verdicts.every((each) => faultOf(each) && !['probe', 'partial'].includes(faultOf(each)?.extent ?? ''))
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
  const fault = (cause: Prose | Quote, next = checkFlags(instance, 'etcd')): Fault =>
    degraded('no-storage', since, cause, next, noEtcd)
  const listening = (members.length > 0 ? members : context.instances.etcd).flatMap(
    (member) => valueOf(flagsOf(member), '--listen-client-urls')?.split(',') ?? [],
  )
  const reaches = (url: string, listener: string): boolean => {
    const [dialed, bound] = [url, listener].map((each) =>
      each.replace('//localhost:', '//127.0.0.1:').replace(`//${instance.name}:`, `//${instance.node.spec.address}:`),
    )
    const withoutHost = (each = ''): string => each.replace(/\/\/.*:/, '')
    return (
      dialed === bound ||
      (withoutHost(dialed) === withoutHost(bound) &&
        (listener.includes('//0.0.0.0:') || !/\/\/[\d.]+:/.test(dialed ?? '')))
    )
  }
  if (
    listening[0] &&
    (members.length === 0 || !urls.split(',').some((url) => listening.some((listener) => reaches(url, listener))))
  ) {
    const client = suspectsOf(flagPlace(context, instance, '--etcd-servers'))
    const [member = context.instances.etcd[0]] = members
    const server = suspectsOf(member && findSetting(context, member, '--listen-client-urls'))
    const hasMoved = members.length > 0 && urls.startsWith('https:') && urls.includes(':2379')
    const cause = prose`${subject} has ${code(`--etcd-servers=${urls}`)}, but etcd listens on ${code(listening.join(','))}.`
    return { ...fault(cause), suspects: hasMoved ? [...server, ...client] : [...client, ...server] }
  }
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
  const error = context.cluster.contacts.get('etcd', instance.name)?.failure
  const cause = quoting(prose`${subject} gets no answer from ${code(urls)}`, error?.message)
  const symptom = { ...fault(cause, error && readLog(context, instance)), values: [urls] }
  const [member] = members.filter(isPlaced)
  const blame =
    error?.cause?.reason === 'untrusted'
      ? blameOtherFile(context, member, '--cert-file', 'etcd/server.crt')
      : blameOtherFile(context, instance, '--etcd-certfile', 'apiserver-etcd-client.crt')
  return blamed(symptom, error?.cause && blame, [
    'etcd is running, and listens at that address',
    'the API server and etcd both trust etcd’s CA',
  ])
}

/** Explains rejected certificates by a flag that names another CA than kubeadm's. */
function authorityFault(
  context: HealthContext,
  instance: PlacedInstance,
  flag: string,
  file: string,
): Fault | undefined {
  const blame = blameOtherFile(context, instance, flag, file)
  const isSet = flagsOf(instance).some(({ name, value }) => name === flag && value)
  const since = runningProcess(instance)?.startedAt ?? context.now
  return (
    blame &&
    blamed(
      degraded(
        'unknown-authority',
        since,
        prose`${subjectOf(instance)} ${isSet ? 'trusts the wrong CA' : 'has no CA to verify certificates with'}.`,
        checkFlags(instance, flag.slice(2)),
      ),
      blame,
    )
  )
}

/** Explains why an API server and its clients reject each other's certificates. */
export function apiTlsFault(context: HealthContext, instance: PlacedInstance): Fault | undefined {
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
  // One client that fails is more likely wrong than the server.
  const shared = (reason: FailureCause['reason']): FailureCause | undefined => {
    const isRecent = ({ cause, lastAt }: FailingCall): boolean => cause?.reason === reason && lastAt > startedAt + 1_000
    const causes = calls.flatMap((each) => each.find(isRecent)?.cause ?? [])
    return causes.length > 1 ? causes[0] : undefined
  }
  const connect = step('Try to connect to the API server', { words: ['kubectl', 'get', '--raw', '/readyz'] })
  const rejection = shared('untrusted')
  if (rejection?.reason === 'untrusted') {
    const cause = quoting(
      prose`Clients reject the certificate that ${subjectOf(instance)} loaded`,
      trustText(rejection),
    )
    const file = sourceAt(context.cluster, instance, valueOf(flagsOf(instance), '--tls-cert-file') ?? '')
    const fault = { ...degraded('bad-certificate', startedAt, cause, connect), suspects: file && [wholeFile(file)] }
    return blamed(fault, blameOtherFile(context, instance, '--tls-cert-file', 'apiserver.crt'))
  }
  const moved = shared('refused') && movedListener(context, instance)
  if (moved)
    return blamed(
      degraded(
        'wrong-port',
        startedAt,
        'The API server’s clients cannot connect, because their connections are refused.',
        checkFlags(instance, moved.flag),
      ),
      moved.blame,
    )
  const wrongCa =
    calls.flat().some((call) => call.code === 401 || call.code === 403) &&
    authorityFault(context, instance, '--client-ca-file', 'ca.crt')
  if (wrongCa) return wrongCa
  const client = loadedCertificateFault(context, instance, ['--kubelet-client-certificate', '--proxy-client-cert-file'])
  return client && { ...partial(client.code, client.since, client.cause, client.next), suspects: client.suspects }
}

function movedListener(context: HealthContext, instance: PlacedInstance): { flag: string; blame: Blame } | undefined {
  const { stack } = instance.node.machine
  const to = context.cluster.contacts.get('kubelet', instance.name)?.to
  if (!to || stack.listenerOn(to, 'tcp')) return undefined
  const port = Number(valueOf(flagsOf(instance), '--secure-port') ?? 6443)
  if (!stack.listening().some((socket) => socket.port === port)) return undefined
  const flag = port === to.port ? 'bind-address' : 'secure-port'
  const blame = blameOn(findSetting(context, instance, `--${flag}`), prose`, but clients call ${code(hostPort(to))}.`)
  return blame && { flag, blame }
}

export function disabledControllersFault(context: HealthContext, instance: PlacedInstance): Fault | undefined {
  const value =
    valueOf(flagSettings(instance.launch?.context.argv ?? containersOf(instance)[0]?.command ?? []), '--controllers') ??
    '*'
  const names = value.split(',')
  const off = names.filter((name) => name.startsWith('-')).map((name) => code(name.slice(1)))
  if (names.includes('*') && off.length === 0) return undefined
  const named = prose`the ${proseList(off, Infinity)} ${off.length > 1 ? 'controllers' : 'controller'}`
  const which = names.includes('*') ? named : prose`every controller except ${code(value)}`
  const fault = partial(
    'wrong-setting',
    runningProcess(instance)!.startedAt,
    prose`The flag ${code('--controllers')} of ${subjectOf(instance)} turns off ${which}.`,
    checkFlags(instance, 'controllers='),
  )
  return { ...fault, suspects: suspectsOf(findSetting(context, instance, '--controllers')) }
}

export function providerFault(context: HealthContext, instance: PlacedInstance): Fault | undefined {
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
  const since = cluster.lastFaultAt()
  return {
    ...(errorRate < 1
      ? partial('cloud-errors', since, cause, next)
      : degraded('cloud-errors', since, cause, next, summary)),
    id: 'cloud/provider',
  }
}
