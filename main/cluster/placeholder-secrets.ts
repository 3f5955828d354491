/** Many charts have a Job or an operator generate a Secret that their other pods need. Its placeholder would not. */
import { restClient } from '../api/client/rest-client.ts'
import type { Pod, PodSpec, Secret } from '../api/generated/types.ts'
import { secretKind } from '../api/kinds/core/config/secret.ts'
import { nearestName } from '../api/machinery/nearest-name.ts'
import { ownCertificate } from '../api/machinery/x509/self-signed-server.ts'
import { createdAt, installationMs, mayCreate } from '../diagnosis/placeholders.ts'
import { snapshotOfCache } from '../diagnosis/read/from-cache.ts'
import type { Snapshot, Stored } from '../diagnosis/snapshot.ts'
import { workloadOf } from '../diagnosis/suspects.ts'
import { adminCertificate } from '../external-input/external-inputs.ts'
import { Clock } from '../kernel/clock.ts'
import { HttpClient } from '../kernel/http.ts'
import { Scope } from '../kernel/scope.ts'
import { placeholderNote } from '../node/runtime/images/placeholder-note.ts'
import { dependenciesOf } from '../objects/relations/references.ts'
import type { Cluster } from './cluster.ts'
import { podKind } from '../api/kinds/core/pod/pod.ts'

export interface StartedPlaceholder {
  readonly namespace: string
  readonly pod: string
  readonly image: string
}

/** A Secret must be missing at two checks in a row, so that a real program can create it first. */
const checkMs = 5_000
const secrets = { group: '', resource: 'secrets' }

/** Returns the function to call when a placeholder starts. */
export function placeholderSecrets(cluster: Cluster): (started: StartedPlaceholder) => void {
  /** By owner, since a snapshot for each replica would take quadratic time. */
  const handledAt = new Map<string | undefined, number>()
  return (started) => {
    const { namespace, pod: name } = started
    const now = cluster.kernel.now()
    for (const [owner, time] of handledAt) if (now - time > installationMs) handledAt.delete(owner)
    const { metadata, spec } = cluster.load.objects.get<Pod>(podKind, namespace, name) ?? {}
    const owner = metadata?.ownerReferences?.[0]?.uid ?? metadata?.uid
    if (!spec || spec.serviceAccountName === 'default' || handledAt.has(owner)) return
    handledAt.set(owner, now)
    const snapshot = objectsOf(cluster)
    const pod = snapshot.get('Pod', name, namespace)
    if (pod && mayCreate(pod, secrets, snapshot)) void supply(cluster, started, createdAt(workloadOf(pod, snapshot)))
  }
}

const objectsOf = ({ load, kernel }: Cluster): Snapshot => snapshotOfCache(load.objects, kernel.now())

async function supply(cluster: Cluster, maker: StartedPlaceholder, installedAt: number): Promise<void> {
  const { kernel, load, server } = cluster
  const { namespace, pod, image } = maker
  const scope = new Scope()
  const clock = new Clock(kernel, scope)
  const host = { name: 'placeholder', kernel, stack: load.outside, clock, scope }
  const client = restClient(new HttpClient(host, server, adminCertificate), { userAgent: 'orrery-placeholder' })
  // One that has existed was deleted on purpose, and a near name is a typo.
  const known = new Set<string>()
  let missing = new Set<string>()
  for (let waitedMs = 0; waitedMs < installationMs; waitedMs += checkMs) {
    const snapshot = objectsOf(cluster)
    for (const name of snapshot.names('Secret', namespace)) known.add(name)
    const pods = snapshot.list('Pod', namespace).filter((each) => waitsSince(installedAt, each, snapshot))
    const before = missing
    missing = new Set(
      pods.flatMap(requiredSecrets).filter((name) => !known.has(name) && !nearestName(name, [...known])),
    )
    for (const name of [...missing].filter((each) => before.has(each))) {
      const keys = pods.flatMap(({ spec }) => keysOf(name, spec))
      // The next check tries again.
      const created = await client.create(secretKind, standIn(cluster, maker, name, keys)).catch(() => undefined)
      const instead = `it runs as a placeholder, so Orrery made up Secret ${name}, which it may be meant to create; delete it to use your own`
      if (created) kernel.notes.record(placeholderNote(image, instead), `pod ${namespace}/${pod}`)
    }
    await clock.sleep(checkMs)
  }
  scope.close()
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
    metadata: { name, namespace: maker.namespace, annotations: { 'orrery.example/placeholder-for': maker.image } },
    stringData: Object.fromEntries(keys.map((key) => [key, valueOf(key)])),
  }
}
