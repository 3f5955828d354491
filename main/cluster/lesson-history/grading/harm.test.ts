import { describe, expect, test } from 'vitest'
import { applyMergePatch } from '../../../api/machinery/merge-patch.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { changeCommands } from '../../../explain/objects/change-commands.ts'
import { changedFields } from './fields.ts'
import { Harm, restored as undone } from './harm.ts'
import { withoutHarmless } from './remembered.ts'

const versions: Record<string, string> = {
  Deployment: 'apps/v1',
  NetworkPolicy: 'networking.k8s.io/v1',
  Ingress: 'networking.k8s.io/v1',
  StorageClass: 'storage.k8s.io/v1',
  ClusterRole: 'rbac.authorization.k8s.io/v1',
  PodDisruptionBudget: 'policy/v1',
  ValidatingAdmissionPolicy: 'admissionregistration.k8s.io/v1',
  ValidatingWebhookConfiguration: 'admissionregistration.k8s.io/v1',
  CustomResourceDefinition: 'apiextensions.k8s.io/v1',
  Gateway: 'gateway.networking.k8s.io/v1',
}
const patched = (base: object, patch: object): KubeObject => applyMergePatch(base, patch) as KubeObject

function object(kind: string, fields: object = {}): KubeObject {
  const namespace = /^(Node|Namespace|PersistentVolume|Cluster.*|Validating.*|StorageClass)$/.test(kind)
    ? undefined
    : 'shop'
  return patched({ apiVersion: versions[kind] ?? 'v1', kind, metadata: { name: 'web', namespace } }, fields)
}

function harmIn(readers: readonly KubeObject[]): Harm {
  const definition = object('CustomResourceDefinition', { spec: { group: '', names: { plural: 'gateways' } } })
  const plural = (kind = ''): string => `${kind.toLowerCase().replace(/cy$/, 'cie').replace(/ss$/, 'sse')}s`
  const list = (_: string, resource: string) => [definition, ...readers].filter(({ kind }) => plural(kind) === resource)
  return new Harm({ get: () => undefined, list: list as never })
}

function isHarmless(before: KubeObject, patch: object, readers: readonly KubeObject[] = []): boolean {
  const now = patched(before, patch)
  const changes = changedFields(before, now)
  expect(changes).not.toEqual([])
  return changes.every((change) => harmIn([now, ...readers]).isHarmless(change, before, now))
}

const label = (key: string, value: string | null = 'a'): object => ({ metadata: { labels: { [key]: value } } })
const annotation = (key: string): object => ({ metadata: { annotations: { [key]: 'a' } } })
const pod = (spec: object): KubeObject => object('Pod', { spec })
const template = (spec: object): object => ({ spec: { template: { spec } } })
const container = (fields: object): object => ({ containers: [{ name: 'app', ...fields }] })
const team = { matchLabels: { team: 'a' } }
const exists = { matchExpressions: [{ key: 'team', operator: 'Exists' }] }

describe('labels and annotations', () => {
  test.each([
    ['Pod', object('Service', { spec: { selector: { team: 'a' } } })],
    ['Pod', object('PodDisruptionBudget', { spec: { selector: exists } })],
    ['Pod', object('NetworkPolicy', { spec: { ingress: [{ from: [{ podSelector: team }] }] } })],
    ['Pod', pod({ affinity: { podAntiAffinity: { required: [{ labelSelector: team }] } } })],
    ['Pod', pod({ topologySpreadConstraints: [{ matchLabelKeys: ['team'] }] })],
    ['Namespace', object('NetworkPolicy', { spec: { egress: [{ to: [{ namespaceSelector: team }] }] } })],
    ['Namespace', object('ValidatingWebhookConfiguration', { webhooks: [{ namespaceSelector: exists }] })],
    ['Namespace', object('Gateway', { spec: { listeners: [{ allowedRoutes: { namespaces: { selector: team } } }] } })],
    ['Node', object('Deployment', template({ nodeSelector: { team: 'a' } }))],
    ['Node', pod({ affinity: { nodeAffinity: { required: { nodeSelectorTerms: [exists] } } } })],
    ['Node', pod({ affinity: { nodeAffinity: { preferred: [{ preference: exists }] } } })],
    ['Node', pod({ topologySpreadConstraints: [{ topologyKey: 'team' }] })],
    [
      'Node',
      object('StorageClass', { allowedTopologies: [{ matchLabelExpressions: [{ key: 'team', values: ['a'] }] }] }),
    ],
    ['PersistentVolume', object('PersistentVolumeClaim', { spec: { selector: team } })],
    ['ClusterRole', object('ClusterRole', { aggregationRule: { clusterRoleSelectors: [team] } })],
    [
      'Service',
      object('ValidatingAdmissionPolicy', {
        spec: {
          rules: [{ resources: ['services'] }],
          validations: [{ expression: "'team' in object.metadata.labels" }],
        },
      }),
    ],
  ])('a label of a %s counts only there, and only if it is read: %j', (kind, reader) => {
    expect(isHarmless(object(kind), label('team'), [reader])).toBe(false)
    expect(isHarmless(object(kind, label('team')), label('team', null), [reader])).toBe(false)
    expect(isHarmless(object(kind), label('team'))).toBe(true)
    expect(isHarmless(object(kind), label('done'), [reader])).toBe(true)
    expect(isHarmless(object('ServiceAccount'), label('team'), [reader])).toBe(true)
  })

  test('a selector that does not match, or does not reach the object, does not count', () => {
    const service = object('Service', { spec: { selector: { team: 'a' } } })
    expect(isHarmless(object('Pod'), label('team', 'b'), [service])).toBe(true)
    expect(isHarmless(object('Pod', { metadata: { namespace: 'other' } }), label('team'), [service])).toBe(true)
    expect(isHarmless(object('Deployment'), label('team'), [service])).toBe(true)
    expect(isHarmless(object('Deployment'), { spec: { template: label('team') } }, [service])).toBe(false)
  })

  test("a program's selector counts", () => {
    const cleaner = pod(container({ command: ['kubectl', 'delete', 'secrets', '-l', 'old=yes,team=a'] }))
    expect(isHarmless(object('Secret'), label('team'), [cleaner])).toBe(false)
    expect(isHarmless(object('Secret'), label('secrets'), [cleaner])).toBe(true)
  })

  test('the downward API reads them', () => {
    const reading = (fieldPath: string) => pod(container({ env: [{ valueFrom: { fieldRef: { fieldPath } } }] }))
    expect(isHarmless(reading("metadata.labels['team']"), label('team'))).toBe(false)
    expect(isHarmless(reading("metadata.labels['team']"), label('done'))).toBe(true)
    expect(isHarmless(reading('metadata.annotations'), annotation('note'))).toBe(false)
  })

  test.each([
    ['Namespace', label('pod-security.kubernetes.io/enforce'), false],
    ['Ingress', annotation('nginx.ingress.kubernetes.io/ssl-redirect'), false],
    ['Ingress', annotation('cert-manager.io/issuer'), false],
    ['StorageClass', annotation('storageclass.kubernetes.io/is-default-class'), false],
    ['Node', label('topology.kubernetes.io/zone'), false],
    ['Node', label('node-role.kubernetes.io/worker'), true],
    ['Service', label('app.kubernetes.io/part-of'), true],
    ['Service', annotation('kubernetes.io/description'), true],
    ['Service', annotation('example.com/owner'), true],
  ])('%s with %j is harmless: %s', (kind, patch, expected) => expect(isHarmless(object(kind), patch)).toBe(expected))
})

describe('other fields', () => {
  const deployment = object('Deployment', template(container({})))
  const port = (fields: object): object => template(container({ ports: [{ containerPort: 80, ...fields }] }))

  test.each([
    [{ spec: { revisionHistoryLimit: 3 } }, true],
    [port({}), true],
    [port({ name: 'metrics' }), true],
    [port({ name: 'http' }), false],
    [port({ hostPort: 80 }), false],
    [{ spec: { replicas: 2 } }, false],
    [template(container({ env: [{ name: 'A', value: 'b' }] })), false],
  ])('%j is harmless: %s', (patch, expected) => {
    const service = object('Service', { spec: { ports: [{ targetPort: 'http' }] } })
    expect(isHarmless(deployment, patch, [service])).toBe(expected)
  })

  test.each([
    [pod(container({ name: 'web' })), true],
    [pod(container({ env: [{ valueFrom: { configMapKeyRef: { name: 'web', key: 'old' } } }] })), true],
    [pod(container({ env: [{ valueFrom: { configMapKeyRef: { name: 'web', key: 'new' } } }] })), false],
    [pod(container({ envFrom: [{ configMapRef: { name: 'web' } }] })), false],
    [pod({ volumes: [{ configMap: { name: 'web' } }] }), false],
    [pod(container({ args: ['--configmap=$(POD_NAMESPACE)/web'] })), false],
  ])('a new key of a ConfigMap, beside %j, is harmless: %s', (reader, expected) => {
    expect(isHarmless(object('ConfigMap', { data: { old: 'a' } }), { data: { new: 'b' } }, [reader])).toBe(expected)
  })

  test('overwritten data is harm, even if nothing reads it', () => {
    expect(isHarmless(object('Secret', { data: { old: 'a' } }), { data: { old: 'b' } })).toBe(false)
  })

  test('the order of a list counts only where it has an effect', () => {
    const differs = (field: string, items: unknown[]): boolean =>
      changedFields(pod({ [field]: items }), pod({ [field]: items.toReversed() })).length > 0
    expect(differs('tolerations', [{ key: 'a' }, { key: 'b' }])).toBe(false)
    expect(differs('args', ['a', 'b'])).toBe(true)
    expect(differs('rules', [{ action: 'Ignore' }, { action: 'FailJob' }])).toBe(true)
  })
})

test('the undo command restores every change', () => {
  const before = object('Deployment', { ...template(container({})), metadata: { annotations: { 'a.io/b': "it's" } } })
  const now = patched(before, {
    metadata: { labels: { done: 'yes' }, annotations: null },
    ...template(container({ ports: [{ name: 'http', containerPort: 80 }] })),
  })
  const wanted = undone(changedFields(before, now), before, now)
  expect(changedFields(before, wanted)).toEqual([])
  expect(changeCommands(now, wanted)).toEqual([
    `kubectl patch deployment web -n shop --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/ports"}]'`,
    'kubectl label deployment web -n shop done-',
    "kubectl annotate deployment web -n shop 'a.io/b=it'\\''s'",
  ])
})

test('overlooking the harmless fields of a removed container does not bring it back', () => {
  const main = { name: 'main', image: 'nginx' }
  const side = { name: 'side', image: 'busybox', terminationMessagePolicy: 'File' }
  const before = pod({ containers: [main, side], initContainers: [side] })
  const now = pod({ containers: [main] })
  expect(withoutHarmless(before, now, '.spec', harmIn([]))).toEqual(now)
})

describe('a remembered object', () => {
  const env = [{ name: 'A' }, { name: 'B' }]
  const before = object('Deployment', { metadata: { generation: 1 }, ...template(container({ env })) })
  const restored = (patch: object, path = '.spec'): KubeObject =>
    withoutHarmless(before, patched(before, patch), path, harmIn([]))

  test('loses its labels, restart and new order', () => {
    const restart = annotation('kubectl.kubernetes.io/restartedAt')
    const spec = { template: { ...restart, spec: container({ env: env.toReversed() }) } }
    const { metadata, spec: result } = restored({ metadata: { generation: 3, labels: { a: 'b' } }, spec }) as never
    expect(metadata).toEqual(before.metadata)
    expect(result).toEqual({ template: { metadata: {}, spec: container({ env }) } })
  })

  test('keeps harm, and a label that the check names', () => {
    expect(restored({ metadata: { generation: 2 }, spec: { replicas: 2 } })).toMatchObject({
      metadata: { generation: 2 },
      spec: { replicas: 2 },
    })
    expect(restored(label('team'), '.metadata.labels.team')).toMatchObject(label('team'))
  })

  test('in a list, a new policy stays and a new workload does not', () => {
    const items = [object('NetworkPolicy'), object('Deployment', { metadata: { name: 'scratch' } }), before]
    const list = { kind: 'List', metadata: {} }
    const result = withoutHarmless({ ...list, items: [before] }, { ...list, items }, '.items[*].spec', harmIn([]))
    expect(result.items).toEqual([items[0], before])
  })
})
