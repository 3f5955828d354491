/** Drafts for clusters that differ from a lab. */
import { describe, expect, test } from 'vitest'
import { runningObjects, snapshotOf, type Manifest } from '../../../test/support/application/manifest-snapshot.ts'
import { ingress, manifest, server, service, workload } from '../../../test/support/application/manifests.ts'
import { parseYaml } from '../../api/machinery/codec/yaml.ts'
import { addressPeer, droppedAt, PolicySet } from '../diagnosis/judges/policies.ts'
import type { Stored } from '../diagnosis/snapshot.ts'
import { applicationOf } from './build.ts'
import { draftComments } from './policies-comments.ts'
import { draftPolicies } from './policies.ts'

const nodeAddress = (name = ''): string => `172.18.0.1${name.at(-1)}`

function placed(object: Manifest): Manifest {
  const { kind, metadata, spec, status } = object as Stored<'Pod'>
  if (kind === 'Pod' && spec?.hostNetwork)
    return { ...object, status: { ...status, podIP: nodeAddress(spec.nodeName) } }
  if (kind !== 'Node') return object
  const labels = metadata.name === 'node-0' ? { 'node-role.kubernetes.io/control-plane': '' } : {}
  const addresses = [{ type: 'InternalIP', address: nodeAddress(metadata.name) }]
  return { ...object, metadata: { ...metadata, labels }, status: { addresses } }
}

function drafted(...manifests: Manifest[]) {
  const objects = runningObjects(manifests).map(placed)
  const snapshot = snapshotOf(objects)
  const draft = draftPolicies(applicationOf(snapshot), snapshot, ['default'])
  const set = new PolicySet(draft.policies, snapshot.list('Namespace'))
  const end = (name: string) =>
    /^\d/.test(name)
      ? addressPeer(name)
      : set.of(snapshot.list('Pod').find(({ metadata }) => metadata.name.startsWith(name))!)
  return {
    draft,
    spec: (name: string) => draft.policies.find(({ metadata }) => metadata.name === `calls-${name}`)?.spec,
    /** The ends are addresses, or the starts of pods' names. */
    allows: (from: string, to: string, number: number, protocol = 'tcp') =>
      droppedAt(end(from), end(to), { number, protocol }) === undefined,
    stopsAfter: () =>
      applicationOf(snapshotOf([...objects, ...(draft.policies as Manifest[])])).calls.flatMap(
        ({ stop }) => stop ?? [],
      ),
  }
}

function dns(name: string, port: number, replicas = 1): Manifest[] {
  const named = ['UDP', 'TCP'].map((protocol) => ({ name: `dns-${protocol.toLowerCase()}`, protocol }))
  const ports = named.map((each) => ({ ...each, port: 53, targetPort: each.name }))
  const container = { ports: named.map((each) => ({ ...each, containerPort: port })) }
  return [
    workload(name, { container, spec: { replicas } }),
    service(name, 53, { clusterIP: `10.96.9.${port % 256}`, ports }),
  ]
}

const shop = [...server('web', 80, { env: { API_URL: 'http://api' } }), ...server('api')]
const kubeDns = dns('kube-system/kube-dns', 53)

describe('DNS', () => {
  test.each([
    ['kube-system/kube-dns', 53],
    ['kube-system/rke2-coredns', 53],
    ['openshift-dns/dns-default', 5353],
  ])('reaches the pods of %s on port %i, and no other server', (name, port) => {
    const { allows, stopsAfter } = drafted(...shop, ...dns(name, port))
    for (const protocol of ['udp', 'tcp']) expect(allows('web', name.split('/')[1]!, port, protocol)).toBe(true)
    expect(allows('web', '8.8.8.8', 53, 'udp')).toBe(false)
    expect(stopsAfter()).toEqual([])
  })

  test("reaches link-local resolvers and a cache at the Service's address, on its port only", () => {
    const { allows } = drafted(...shop, ...kubeDns)
    for (const address of ['169.254.169.254', '169.254.20.10', '10.96.9.53']) {
      expect(allows('web', address, 53, 'udp')).toBe(true)
      expect(allows('web', address, 80)).toBe(false)
    }
  })

  test.each([
    ['no Service can be read', [], [53, 5353]],
    ['the Service has no pods', dns('kube-system/kube-dns', 53, 0), [53]],
    ['the nodes have a cache', [...kubeDns, workload('kube-system/nodelocaldns', { kind: 'DaemonSet' })], [53]],
  ])('may go anywhere if %s', (_, manifests, open) => {
    const { allows } = drafted(...shop, ...manifests)
    expect([53, 443, 5353].filter((port) => allows('web', '10.0.0.2', port, 'udp'))).toEqual(open)
  })

  test.each([
    [{ dnsPolicy: 'Default' }, ['10.0.0.2', '8.8.8.8']],
    [{ dnsPolicy: 'None', dnsConfig: { nameservers: ['8.8.8.8'] } }, ['8.8.8.8']],
    [{ dnsConfig: { nameservers: ['10.0.0.2'] } }, ['10.0.0.2']],
    [{ dnsPolicy: 'None', dnsConfig: { nameservers: ['127.0.0.1'] } }, ['10.0.0.2', '8.8.8.8']],
  ])('of a pod with %j reaches %j', (pod, open) => {
    const { allows } = drafted(...shop, ...kubeDns, workload('mailer', { pod }))
    expect(['10.0.0.2', '8.8.8.8'].filter((address) => allows('mailer', address, 53, 'udp'))).toEqual(open)
    expect(allows('web', '8.8.8.8', 53, 'udp')).toBe(false)
  })

  test("reaches a name server of the application's own, at both ends", () => {
    const pod = { dnsPolicy: 'None', dnsConfig: { nameservers: [`10.96.9.${1053 % 256}`] } }
    const clients = ['mailer', 'other/sync'].map((name) => workload(name, { pod }))
    const { allows } = drafted(...shop, ...kubeDns, ...dns('resolver', 1053), ...clients)
    expect(['mailer', 'sync', 'web'].filter((from) => allows(from, 'resolver', 1053, 'udp'))).toEqual([
      'mailer',
      'sync',
    ])
  })
})

describe('an Ingress', () => {
  const ingressClass = (name: string, controller: string): Manifest =>
    manifest('networking.k8s.io/v1', 'IngressClass', name, { spec: { controller } })
  const proxy = (name: string, app: string, args: string[] = []): Manifest =>
    workload(`${name}/${name}`, { labels: { 'app.kubernetes.io/name': app }, container: { args } })
  const cluster = [
    ...shop,
    proxy('public', 'ingress-nginx'),
    proxy('inner', 'ingress-nginx', ['--controller-class', 'k8s.io/inner', '--ingress-class=inner']),
    proxy('traefik', 'traefik'),
    ingressClass('nginx', 'k8s.io/ingress-nginx'),
    ingressClass('private', 'k8s.io/inner'),
    ingressClass('edge', 'traefik.io/ingress-controller'),
    ingressClass('alb', 'ingress.k8s.aws/alb'),
  ]
  const balancer = '10.244.200.7'
  const all = ['public', 'inner', 'traefik', balancer]
  const classed = (ingressClassName?: string, annotation?: string): Manifest => {
    const { metadata, spec, ...rest } = ingress('shop', { '/': 'web' })
    const annotations = annotation ? { 'kubernetes.io/ingress.class': annotation } : {}
    return { ...rest, metadata: { ...metadata, annotations }, spec: { ...(spec as object), ingressClassName } }
  }

  test.each([
    ['nginx', undefined, ['public']],
    ['private', undefined, ['inner']],
    ['edge', undefined, ['traefik']],
    ['alb', undefined, all],
    [undefined, 'inner', ['inner']],
    [undefined, 'gce', all],
    [undefined, undefined, all],
  ])('of class %s, with the annotation %s, admits %j on its port only', (name, annotation, admitted) => {
    const { allows, stopsAfter } = drafted(...cluster, classed(name, annotation))
    expect(all.filter((from) => allows(from, 'web', 80))).toEqual(admitted)
    expect(all.filter((from) => allows(from, 'web', 81) || allows(from, 'api', 80))).toEqual([])
    expect(stopsAfter()).toEqual([])
  })

  test.each([
    ['traefik', ['--providers.kubernetesIngressNGINX=true']],
    ['ingress-nginx', ['--controller-class=k8s.io/next', '--ingress-class-by-name']],
  ])('also admits %s with %j', (app, args) => {
    const { allows } = drafted(...cluster, proxy('next', app, args), classed('nginx'))
    expect([...all, 'next'].filter((from) => allows(from, 'web', 80))).toEqual(['public', 'next'])
  })

  test('wording: the YAML has each note of the panel', () => {
    const { draft } = drafted(...cluster, classed('alb'))
    const comments = draftComments(draft)
      .match(/^#.*/gm)!
      .join('')
      .replace(/#[ -]+/g, ' ')
    for (const note of [draft.warning, ...draft.notes]) expect(comments).toContain(note.replaceAll('`', '"'))
    expect(comments).toContain('class "alb"')
  })

  test.each(['\n', '\r', '\u0085', '\u2028', '\u2029', '\0', '`id`$(id)\\'])(
    'with %j in its class adds only comments',
    (text) => {
      const { draft } = drafted(
        ...cluster,
        classed(undefined, `x${text}kind: Secret${text}---${text}${'long '.repeat(40)}`),
      )
      const yaml = draftComments(draft)
      expect(yaml).toMatch(/kind:[\s#]+Secret/)
      expect(yaml).not.toMatch(/[\r\u0085\u2028\u2029\0`$\\]/)
      expect(yaml).toMatch(/^(# .*\n)+$/)
      expect(parseYaml(`${yaml}name: first`)).toEqual({ name: 'first' })
    },
  )
})

describe('the host network', () => {
  const container = { ports: [{ name: 'http', containerPort: 9100 }] }
  const named = (name: string, spec = {}): Manifest =>
    service(name, 80, { ports: [{ port: 80, targetPort: 'http' }], ...spec })
  const agent = workload('agent', { container, pod: { hostNetwork: true }, env: { API_URL: 'http://api' } })
  const cluster = [
    workload('web', { env: { AGENT_URL: 'http://agent', API_URL: 'http://api' } }),
    workload('api', { container }),
    named('api', { type: 'NodePort' }),
    named('agent'),
    workload('operator', { pod: { serviceAccountName: 'operator' } }),
    manifest('rbac.authorization.k8s.io/v1', 'RoleBinding', 'operator', {
      subjects: [{ kind: 'ServiceAccount', name: 'operator' }],
    }),
  ]

  test('is reached by number, and no rule has both a name and an address', () => {
    const { allows, draft, stopsAfter } = drafted(...cluster, agent)
    expect([allows('web', 'agent', 9100), allows('agent', 'api', 9100), allows('web', 'api', 9100)]).toEqual([
      true,
      true,
      true,
    ])
    expect(allows('web', 'agent', 22)).toBe(false)
    const rules = draft.policies
      .flatMap(({ spec }) => [...(spec?.ingress ?? []), ...(spec?.egress ?? [])])
      .map((rule) => JSON.stringify(rule))
    expect(rules.filter((rule) => rule.includes('"http"') && rule.includes('ipBlock'))).toEqual([])
    expect(stopsAfter()).toEqual([])
  })

  test('gets no rule for a name that its pods lack', () => {
    const { allows } = drafted(...cluster, workload('agent', { pod: { hostNetwork: true } }))
    expect(allows('web', 'agent', 22)).toBe(false)
  })

  test("does not take the rules from an operator's other pods", () => {
    const ownerReferences = [{ apiVersion: 'example.com/v1', kind: 'Store', name: 'store', uid: '1', controller: true }]
    const owned = [agent, workload('manager', { env: { API_URL: 'http://api' } })].map((each) => ({
      ...each,
      metadata: { ...each.metadata, ownerReferences },
    }))
    const { allows } = drafted(...cluster, ...owned)
    expect([allows('manager', 'api', 9100), allows('agent', 'api', 9100)]).toEqual([true, true])
  })

  test('has the API server also at the address that it advertises', () => {
    const pod = workload('kube-system/kube-apiserver', { kind: 'Pod', pod: { hostNetwork: true } })
    const annotations = { 'kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint': '192.168.56.2:6443' }
    const { allows } = drafted(...cluster, { ...pod, metadata: { ...pod.metadata, annotations } })
    const addresses = ['172.18.0.10', '192.168.56.2', '172.18.0.11']
    expect(addresses.map((address) => allows('operator', address, 6443))).toEqual([true, true, false])
  })

  test('is named by no address on Cilium', () => {
    const cilium = workload('kube-system/anetd', { kind: 'DaemonSet', labels: { 'k8s-app': 'cilium' } })
    const { spec, allows } = drafted(...cluster, agent, cilium)
    expect(JSON.stringify(['web', 'api', 'operator'].map(spec))).not.toContain('ipBlock')
    expect([allows('operator', '172.18.0.10', 6443), allows('web', 'agent', 9100)]).toEqual([true, true])
    expect(allows('web', 'agent', 22)).toBe(false)
  })
})
