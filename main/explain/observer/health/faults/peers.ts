/** Replicas of a component that each work, but disagree, so that the result depends on which of them serves. */
import type { ComponentName } from '../../../../../preload/contract/components.ts'
import { joined, prose } from '../../../../text/marked-text.ts'
import { groupBy } from '../../../objects/group-by.ts'
import { isPlaced, runningProcess, type PlacedInstance } from '../facts/instances.ts'
import { flagsOf, mountedFile } from '../facts/settings.ts'
import { sourceAt } from '../facts/sources.ts'
import { checkFlags, code, partial, type HealthContext, type Fault } from './fault.ts'
import { flagPlace, titleOf, wholeFile } from './places.ts'

interface Agreement {
  readonly flags: string
  readonly consequence: string
  /** Replicas that have no value in common reject each other's work. Any other difference may be a step of a change. */
  readonly isVital?: boolean
}

const agreements: Partial<Record<ComponentName, readonly Agreement[]>> = {
  'api-server': [
    {
      flags: '--service-account-issuer --api-audiences --service-account-key-file',
      consequence: 'A token that one API server accepts may be rejected by another, with status 401.',
      isVital: true,
    },
    {
      flags: '--client-ca-file --requestheader-client-ca-file',
      consequence: 'A certificate that one API server accepts may be rejected by another, with status 401.',
      isVital: true,
    },
    {
      flags: `--service-account-signing-key-file --anonymous-auth --enable-bootstrap-token-auth --token-auth-file
        --authentication-config --oidc-issuer-url --oidc-client-id`,
      consequence: 'Credentials that one API server accepts may be rejected by another, with status 401.',
    },
    {
      flags: '--encryption-provider-config',
      consequence: 'One API server may be unable to read what another has stored.',
    },
    {
      flags: `--authorization-mode --authorization-config --enable-admission-plugins --disable-admission-plugins
        --admission-control-config-file --allow-privileged --runtime-config --feature-gates --service-cluster-ip-range
        --service-node-port-range`,
      consequence: 'The answer to a request depends on which API server gets it.',
    },
  ],
  controllers: [
    {
      flags: '--leader-elect --leader-elect-resource-name',
      consequence: 'Several replicas may act as the leader at the same time.',
    },
    {
      flags: `--service-account-private-key-file --root-ca-file --cluster-signing-cert-file --cluster-cidr
        --allocate-node-cidrs --feature-gates`,
      consequence: 'The cluster behaves differently when the leader changes.',
    },
  ],
  scheduler: [
    {
      flags: '--leader-elect --leader-elect-resource-name',
      consequence: 'Several replicas may act as the leader at the same time.',
    },
    { flags: '--config --feature-gates', consequence: 'Pods are placed differently when the leader changes.' },
  ],
}

/** A restart of each replica in turn takes about this long. */
const settleMs = 30_000
const namesFile = /-(file|config)$/

interface Reading {
  readonly instance: PlacedInstance
  readonly startedAt: number
  readonly written: string
  /** The items of a list, or what the process read from its files. */
  readonly values: readonly string[]
}

function readingOf({ cluster }: HealthContext, instance: PlacedInstance, flag: string): Reading {
  const startedAt = runningProcess(instance)?.startedAt ?? 0
  const given = flagsOf(instance).flatMap(({ name, value }) => (name === flag ? value : []))
  const contents = (path: string): string[] =>
    (mountedFile(cluster, { ...instance, asOf: startedAt }, path).text ?? '').trim().split(/\s*(?=-----BEGIN)/)
  const values = given.flatMap((value) => (namesFile.test(flag) ? contents(value) : value.split(',')))
  return { instance, startedAt, written: given.join(','), values }
}

/** The largest group that agrees. Of two, the one that has run for longer. */
function majorityOf(readings: readonly Reading[]): Reading[] {
  const since = (group: readonly Reading[]): number => Math.min(...group.map(({ startedAt }) => startedAt))
  const groups = [...groupBy(readings, ({ values }) => [values.toSorted().join('\n')]).values()]
  return groups.sort((a, b) => b.length - a.length || since(a) - since(b))[0] ?? []
}

function difference(
  context: HealthContext,
  own: Reading,
  usual: readonly Reading[],
  flag: string,
): Pick<Fault, 'cause' | 'suspects' | 'wanted'> | undefined {
  const place = flagPlace(context, own.instance, flag)
  const wanted = usual[0]?.written ?? ''
  const others = joined(
    usual.map(({ instance }) => code(instance.name)),
    ' and ',
  )
  const file = own.written === wanted && sourceAt(context.cluster, own.instance, own.written)
  if (file)
    return { cause: prose`${titleOf(file)} differs from the same file on ${others}.`, suspects: [wholeFile(file)] }
  const [has, does] = usual.length > 1 ? ['have', 'do'] : ['has', 'does']
  const theirs = wanted ? prose`${others} ${has} ${code(wanted)}` : prose`${others} ${does} not set that flag`
  return (
    place && { cause: prose`${place.says}, but ${theirs}.`, suspects: [place.suspect], wanted: wanted || undefined }
  )
}

/** Reports the replica whose flags differ from most of the others. */
export function peerFault(context: HealthContext, instance: PlacedInstance): Fault | undefined {
  const peers = context.instances[instance.component].filter(isPlaced).filter(runningProcess)
  const since = runningProcess(instance)?.startedAt ?? context.now
  if (peers.length < 2 || context.now - since < settleMs) return undefined
  for (const { flags, consequence, isVital } of agreements[instance.component] ?? [])
    for (const flag of flags.split(/\s+/)) {
      const readings = peers.map((peer) => readingOf(context, peer, flag))
      const own = readings.find((each) => each.instance.name === instance.name)
      const usual = majorityOf(readings)
      const found = own && !usual.includes(own) && difference(context, own, usual, flag)
      if (!found) continue
      const theirs = usual[0]?.values ?? []
      // Without the flag, a default applies, which may be what the others have.
      const isApart = own.values.length > 0 && theirs.length > 0 && !own.values.some((value) => theirs.includes(value))
      const next = checkFlags(instance, flag.slice(2))
      return {
        ...partial('replicas-differ', since, found.cause, next),
        ...found,
        consequence,
        isError: isVital && isApart,
      }
    }
  return undefined
}
