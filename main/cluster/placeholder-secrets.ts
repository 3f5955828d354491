/** Many charts have a Job or an operator generate a Secret that their other pods need. Its placeholder would not. */
import { restClient } from '../api/client/rest-client.ts'
import type { Pod, PodSpec, Secret } from '../api/generated/types.ts'
import { secretKind } from '../api/kinds/core/config/secret.ts'
import { nearestName } from '../api/machinery/nearest-name.ts'
import { ownCertificate } from '../api/machinery/x509/self-signed-server.ts'
import { createdAt, installationMs, mayCreate } from '../explain/diagnosis/placeholders.ts'
import { snapshotOfCache } from '../explain/diagnosis/read/from-cache.ts'
import type { Snapshot, Stored } from '../explain/diagnosis/snapshot.ts'
import { workloadOf } from '../explain/diagnosis/suspects.ts'
import { adminCertificate } from './external-input/external-inputs.ts'
import { Clock } from '../kernel/clock.ts'
import { HttpClient } from '../kernel/http.ts'
import { Scope } from '../kernel/scope.ts'
import { placeholderNote } from '../node/runtime/images/placeholder-note.ts'
import { dependenciesOf } from '../explain/objects/relations/references.ts'
import type { Cluster } from './cluster.ts'
import { podKind } from '../api/kinds/core/pod/pod.ts'
import { assumptionKinds, madeUpAnnotation } from '../api/machinery/assumption.ts'

export interface StartedPlaceholder {
  readonly namespace: string
  readonly pod: string
  readonly image: string
}

interface Maker extends StartedPlaceholder {
  readonly installedAt: number
  readonly startedAt: number
  /** The Secrets that pods lacked at the last check. */
  missing: readonly string[]
}

/** A Secret must be missing at two checks in a row, so that a real program can create it first. */
const checkMs = 5_000
const secrets = { group: '', resource: 'secrets' }
const madeUp = (secret: string): string =>
  `it runs as a placeholder, so ${assumptionKinds['made-up-secret'].text(secret, 'it')}; delete it to use your own`

/** Returns the function to call when a placeholder starts. */
export function placeholderSecrets(cluster: Cluster): (started: StartedPlaceholder) => void {
  /** By owner, since a snapshot for each replica would take quadratic time. */
  const handledAt = new Map<string | undefined, number>()
  const makers = new Set<Maker>()
  const seenAt = new Map<string, number>()
  return (started) => {
    const { namespace, pod: name } = started
    const now = cluster.kernel.now()
    for (const [owner, time] of handledAt) if (now - time > installationMs) handledAt.delete(owner)
    const { metadata, spec } = cluster.load.objects.get<Pod>(podKind, namespace, name) ?? {}
    const owner = metadata?.ownerReferences?.[0]?.uid ?? metadata?.uid
    if (!spec || spec.serviceAccountName === 'default' || handledAt.has(owner)) return
    handledAt.set(owner, now)
    const snapshot = snapshotOfCache(cluster.load.objects, now)
    const pod = snapshot.get('Pod', name, namespace)
    if (!pod || !mayCreate(pod, secrets, snapshot)) return
    makers.add({ ...started, installedAt: createdAt(workloadOf(pod, snapshot)), startedAt: now, missing: [] })
    if (makers.size === 1) void supply(cluster, makers, seenAt)
  }
}

/** Runs until no maker is left. `seenAt` has the last time at which each Secret existed. */
async function supply(cluster: Cluster, makers: Set<Maker>, seenAt: Map<string, number>): Promise<void> {
  const { kernel, load, server } = cluster
  const scope = new Scope()
  const clock = new Clock(kernel, scope)
  const host = { name: 'placeholder', kernel, stack: load.outside, clock, scope }
  const client = restClient(new HttpClient(host, server, { ...adminCertificate, commonName: 'orrery' }), {
    userAgent: 'orrery-placeholder',
  })
  // Only the notes outlast a reopen.
  const lastSeen = (secret: string): number =>
    seenAt.get(secret) ?? kernel.notes.list().entries.findLast(({ instead }) => instead === madeUp(secret))?.lastAt ?? 0
  for (; ; await clock.sleep(checkMs)) {
    const now = kernel.now()
    const snapshot = snapshotOfCache(load.objects, now)
    for (const maker of makers) {
      const { namespace, pod, image, installedAt, startedAt, missing: before } = maker
      const names = snapshot.names('Secret', namespace)
      for (const name of names) seenAt.set(`${namespace}/${name}`, now)
      const pods = snapshot.list('Pod', namespace).filter((each) => waitsSince(installedAt, each, snapshot))
      // One that a present workload has had was deleted on purpose, and a near name is a typo.
      const wasDeleted = (name: string): boolean => {
        const users = snapshot.list('Pod', namespace).filter((each) => requiredSecrets(each).includes(name))
        const times = users.map((each) => createdAt(workloadOf(each, snapshot)))
        return lastSeen(`${namespace}/${name}`) >= Math.min(installedAt, ...times)
      }
      maker.missing = [...new Set(pods.flatMap(requiredSecrets))].filter(
        (name) => !snapshot.get('Secret', name, namespace) && !wasDeleted(name) && !nearestName(name, names),
      )
      for (const name of maker.missing.filter((each) => before.includes(each))) {
        const keys = pods.flatMap(({ spec }) => keysOf(name, spec))
        const onCreated = (): void => {
          seenAt.set(`${namespace}/${name}`, now)
          kernel.notes.record(placeholderNote(image, madeUp(`${namespace}/${name}`)), `pod ${namespace}/${pod}`)
        }
        // After a failure, the next check tries again.
        client.create(secretKind, standIn(cluster, maker, name, keys)).then(onCreated, () => {})
      }
      if (now - (maker.missing.length > 0 ? startedAt : installedAt) > installationMs + 2 * checkMs)
        makers.delete(maker)
    }
    if (makers.size === 0) return scope.close()
  }
}

/** An edit or a later workload that names a missing Secret is the user's own. */
function waitsSince(installedAt: number, pod: Stored<'Pod'>, snapshot: Snapshot): boolean {
  const workload = workloadOf(pod, snapshot)
  return (
    pod.status?.phase === 'Pending' &&
    (workload.metadata.generation ?? 1) === 1 &&
    [pod, workload].every((each) => Math.abs(createdAt(each) - installedAt) < installationMs)
  )
}

const requiredSecrets = (pod: Stored<'Pod'>): string[] =>
  dependenciesOf(pod).flatMap(({ kind, name, optional }) => (kind === 'Secret' && !optional ? name : []))

/** A Secret that is mounted whole is taken to hold a certificate. */
function keysOf(name: string, spec: PodSpec | undefined): string[] {
  const mounted = (spec?.volumes ?? [])
    .flatMap(({ secret, projected }) => [
      { name: secret?.secretName, items: secret?.items },
      ...(projected?.sources ?? []).flatMap((source) => source.secret ?? []),
    ])
    .filter((source) => source.name === name)
    .flatMap(({ items }) => items?.map(({ key }) => key) ?? ['ca.crt', 'tls.crt', 'tls.key'])
  const variables = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])]
    .flatMap(({ env = [] }) => env)
    .flatMap(({ valueFrom }) => (valueFrom?.secretKeyRef?.name === name ? valueFrom.secretKeyRef.key : []))
  return [...mounted, ...variables]
}

function standIn({ kernel }: Cluster, maker: StartedPlaceholder, name: string, keys: readonly string[]): Secret {
  const pair = ownCertificate({
    subject: [{ type: 'CN', value: 'placeholder' }],
    names: { dnsNames: ['placeholder'] },
    random: kernel.random.stream(`certificate of Secret ${name}`),
    now: () => kernel.now(),
  })
  const valueOf = (key: string): string =>
    /\.key$|key\.pem$/.test(key) ? pair().key : /\.(?:crt|pem)$/.test(key) ? pair().certificate : 'placeholder'
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name, namespace: maker.namespace, annotations: { [madeUpAnnotation]: maker.image } },
    stringData: Object.fromEntries(keys.map((key) => [key, valueOf(key)])),
  }
}
