import type { Container } from '../../api/generated/types.ts'
import { readFlags, type FlagTable } from '../../api/machinery/command-line.ts'
import { entriesOf } from '../../api/machinery/settings/settings.ts'
import { settingsTable } from '../../api/machinery/settings/table.ts'
import { parsePrivateKey } from '../../api/machinery/x509/keys.ts'
import { apiServerFlags } from '../../control-plane/apiserver/configuration/flag-names.ts'
import { cloudManagerFlags } from '../../control-plane/cloud/flag-names.ts'
import { managerFlags } from '../../control-plane/controllers/flag-names.ts'
import { schedulerFlags } from '../../control-plane/scheduler/configuration/flags.ts'
import { readPair } from '../../node/kubelet/certificates/certificate-store.ts'
import type { ClusterSpec } from '../spec/spec.ts'
import { etcdFlags, readEtcdCommandLine } from './etcd/flag-names.ts'
import type { StoredFlags } from './stored-flags.ts'

export interface StoredComponent {
  readonly cluster: ClusterSpec
  readonly container: Container
  /** Reads a path of the container. Empty if there is no such file. */
  readonly read: (path: string) => string
}

type Migration = (flags: StoredFlags, component: StoredComponent) => void

/**
 * For each component, changes its flags to what was in effect in Orrery 0.4. A mistake that already stopped the
 * component stays, because it may be a lesson's fault.
 */
export const flagMigrations: ReadonlyMap<string, readonly [FlagTable, Migration]> = new Map([
  ['etcd', [etcdFlags, etcd]],
  ['kube-apiserver', [apiServerFlags, apiServer]],
  ['kube-controller-manager', [managerFlags, controllerManager]],
  ['kube-scheduler', [schedulerFlags, manager]],
  ['cloud-controller-manager', [cloudManagerFlags, cloudControllerManager]],
])

function throws(attempt: () => unknown): boolean {
  try {
    attempt()
    return false
  } catch {
    return true
  }
}

function etcd(flags: StoredFlags, { container, read }: StoredComponent): void {
  const version = container.image?.split(':').at(-1)
  const wasChecked = (name: string): boolean =>
    entriesOf(settingsTable.etcd.simulated).includes(`--${name}`) && !name.endsWith('cert-auth')
  flags.remove(
    ({ name, words }) =>
      name === 'config-file' ||
      !words[0]!.startsWith('--') ||
      (!wasChecked(name) && throws(() => readEtcdCommandLine(['etcd', ...words], new Map(), version))),
  )
  const variable = (name: string): boolean => container.env?.some((each) => each.name === name) ?? false
  // A flag overrides its variable.
  if (variable('ETCD_CONFIG_FILE')) flags.set('config-file', '')
  const listens = flags.find('listen-client-urls') !== undefined || variable('ETCD_LISTEN_CLIENT_URLS')
  if (listens && !variable('ETCD_ADVERTISE_CLIENT_URLS'))
    flags.setIfMissing('advertise-client-urls', 'http://localhost:2379')
  // One HTTPS URL gave TLS to all of them.
  const clientUrls = flags.value('listen-client-urls')
  if (clientUrls.includes('https://')) flags.set('listen-client-urls', clientUrls.replaceAll('http://', 'https://'))
  // A member without peers never needed its peer certificate.
  const peerUrls = flags.value('listen-peer-urls')
  if (!peerUrls.includes('https://') || flags.value('peer-cert-file') !== '') return
  const pair = '/etc/kubernetes/pki/etcd/peer'
  if (read(`${pair}.crt`) === '') return flags.set('listen-peer-urls', peerUrls.replaceAll('https://', 'http://'))
  flags.set('peer-cert-file', `${pair}.crt`)
  flags.set('peer-key-file', `${pair}.key`)
}

const uncheckedServerFlags =
  /^(?:advertise-address|audit-\w+-batch-throttle-qps|goaway-chance|send-retry-after-while-not-ready-once)$/

function apiServer(flags: StoredFlags, { cluster }: StoredComponent): void {
  flags.remove(
    ({ name, value, words }) =>
      (uncheckedServerFlags.test(name) && throws(() => readFlags('', apiServerFlags, words))) ||
      (name === 'bind-address' && !['0.0.0.0', '::'].includes(value)),
  )
  flags.set('allow-privileged', 'true')
  flags.set('enable-bootstrap-token-auth', 'true')
  flags.set('kubelet-preferred-address-types', 'InternalIP,ExternalIP,Hostname')
  flags.set('service-cluster-ip-range', cluster.serviceCidr)
  flags.setIfMissing('service-account-issuer', 'https://kubernetes.default.svc.cluster.local')
  flags.set('etcd-servers', formerEtcdServers(flags))
}

/** Only the form with `=` counted, the default port was 2379, and the first URL decided whether all used TLS. */
function formerEtcdServers(flags: StoredFlags): string {
  const given = flags.find('etcd-servers')
  const scheme = given?.value.startsWith('http://') ? 'http' : 'https'
  const urls = (given?.words.length === 1 ? given.value.split(',') : []).flatMap((url) => {
    const [, host, port = 2379] = /^(?:https?:\/\/)?(\[[^\]]+\]|[^:/]+)(?::(\d+))?\/?$/.exec(url.trim()) ?? []
    return host ? `${scheme}://${host}:${port}` : []
  })
  return urls.join() || `${scheme}://127.0.0.1:2379`
}

function manager(flags: StoredFlags): void {
  flags.remove(
    ({ name, value }) => name === 'master' || (name === 'bind-address' && !['0.0.0.0', '127.0.0.1'].includes(value)),
  )
}

function controllerManager(flags: StoredFlags, { cluster, read }: StoredComponent): void {
  manager(flags)
  flags.set('use-service-account-credentials', 'true')
  if (flags.find('service-cluster-ip-range')) flags.set('service-cluster-ip-range', cluster.serviceCidr)
  if (/^(?:1|t|true)$/i.test(flags.value('allocate-node-cidrs'))) flags.setIfMissing('cluster-cidr', cluster.podCidr)
  // A key that is not the certificate's signed nothing valid, but the other controllers ran.
  const pair = ['cluster-signing-cert-file', 'cluster-signing-key-file']
  const [certificate = '', key = ''] = pair.map((name) => read(flags.value(name)))
  if (certificate === '' || !parsePrivateKey(key) || !throws(() => readPair(certificate, key))) return
  flags.remove(({ name }) => pair.includes(name))
  flags.changes.push('as the signing key does not match its certificate')
}

function cloudControllerManager(flags: StoredFlags): void {
  flags.remove(({ name, words }) => name === 'master' || throws(() => readFlags('', cloudManagerFlags, words)))
}
