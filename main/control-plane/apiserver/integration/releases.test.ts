import { beforeAll, describe, expect, it } from 'vitest'
import { certificate, ecRequest } from '../../../api/kinds/certificates/testing/requests.ts'
import { initialVersion, releases } from '../../../api/machinery/releases.ts'
import { startServer, type TestServer } from '../testing/start-server.ts'

let servers: TestServer[]
let newest: TestServer
beforeAll(async () => {
  servers = []
  for (const release of releases) servers.push(await startServer({ version: initialVersion(release) }))
  newest = servers[2]!
  const account = { metadata: { name: 'default' } }
  await each((server) => server.call('POST', `${core}/serviceaccounts`, account))
}, 120_000)

/** The results on 1.35, 1.36 and 1.37. */
async function each<T>(ask: (server: TestServer) => Promise<T>): Promise<T[]> {
  const results: T[] = []
  for (const server of servers) results.push(await ask(server))
  return results
}
const core = '/api/v1/namespaces/default'
const created = (path: string, object: object) =>
  each((server) => server.call('POST', `${path}?dryRun=All&fieldValidation=Strict`, object))
const codes = (responses: readonly { status: number }[]) => responses.map(({ status }) => status)
const got = (path: string) => each((server) => server.call('GET', path))
const textOf = ({ body }: { body?: unknown }) =>
  typeof body === 'string' ? body : new TextDecoder().decode(body as Uint8Array)
const metadata = { name: 'x' }
const container = { name: 'c', image: 'nginx' }
const pod = (spec: object) => ({ metadata, spec: { containers: [container], ...spec } })

describe('each release', () => {
  it('reports its version and gates', async () => {
    expect((await got('/version')).map(({ json }) => `${json.minor} ${json.gitVersion}`)).toEqual([
      '35 v1.35.6',
      '36 v1.36.2',
      '37 v1.37.0',
    ])
    const lines = (await got('/metrics')).map((page) => /name="NodeDeclaredFeatures",(.*)/.exec(textOf(page))?.[1])
    expect(lines).toEqual(['stage="ALPHA"} 0', 'stage="BETA"} 1', 'stage=""} 1'])
  })

  it.each([
    ['/apis/admissionregistration.k8s.io/v1/mutatingadmissionpolicies', [404, 200, 200]],
    ['/apis/certificates.k8s.io/v1/clustertrustbundles', [404, 404, 200]],
    ['/apis/certificates.k8s.io/v1/podcertificaterequests', [404, 404, 200]],
    ['/apis/resource.k8s.io/v1/devicetaintrules', [404, 404, 200]],
    ['/apis/storagemigration.k8s.io/v1/storageversionmigrations', [404, 404, 200]],
    ['/apis/apiregistration.k8s.io/v1/apiservices/v1.storagemigration.k8s.io', [404, 404, 200]],
    ['/apis/rbac.authorization.k8s.io/v1/clusterroles/system:cluster-trust-bundle-discovery', [404, 404, 200]],
    ['/apis/resource.k8s.io/v1/resourceslices?fieldSelector=spec.pool.name=a', [400, 400, 200]],
    ['/statusz', [404, 200, 200]],
  ])('answers GET %s with %j', async (path, wanted) => expect(codes(await got(path))).toEqual(wanted))

  it('publishes and accepts only its own fields', async () => {
    const specs = (await got('/openapi/v3/api/v1')).map(
      (document) => JSON.parse(textOf(document)).components.schemas['io.k8s.api.core.v1.PodSpec'].properties,
    )
    const names = ['workloadRef', 'schedulingGroup', 'evictionResponders']
    expect(specs.map((spec) => names.filter((name) => name in spec))).toEqual([
      ['workloadRef'],
      ['schedulingGroup'],
      ['schedulingGroup', 'evictionResponders'],
    ])
    const object = pod({ volumes: [{ name: 'v', emptyDir: { mode: 0o700 } }] })
    const pods = await created(`${core}/pods`, object)
    expect(codes(pods)).toEqual([400, 400, 201])
    expect(pods[1]!.json.message).toContain('unknown field "spec.volumes[0].emptyDir.mode"')
    expect(pods[2]!.json.spec.volumes[0].emptyDir).toEqual({})
    const applied = await each((server) =>
      server.call(
        'PATCH',
        `${core}/pods/x?fieldManager=test&dryRun=All`,
        { apiVersion: 'v1', kind: 'Pod', ...object },
        { 'content-type': 'application/apply-patch+yaml' },
      ),
    )
    expect(codes(applied)).toEqual([500, 500, 201])
    expect(applied[1]!.json.message).toContain('emptyDir.mode: field not declared in schema')
  })

  const ports = [{ port: 80 }]
  const restartPolicyRules = [{ action: 'RestartAllContainers', exitCodes: { operator: 'In', values: [1] } }]
  const external = { metric: { name: 'queued' }, target: { type: 'Value', value: '1' } }
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' }
  it.each([
    [
      'a Service name with a leading digit',
      `${core}/services`,
      { metadata: { name: '1a' }, spec: { ports } },
      [422, 201, 201],
    ],
    [
      'an address with leading zeros',
      `${core}/services`,
      { metadata, spec: { ports, externalIPs: ['010.1.1.1'] } },
      [201, 422, 422],
    ],
    [
      'RestartAllContainers',
      `${core}/pods`,
      pod({ containers: [{ ...container, restartPolicy: 'Never', restartPolicyRules }] }),
      [422, 201, 201],
    ],
    [
      'a trust bundle source without a name',
      `${core}/pods`,
      pod({ volumes: [{ name: 'v', projected: { sources: [{ clusterTrustBundle: { path: 'a' } }] } }] }),
      [201, 201, 422],
    ],
    [
      'minReplicas 0',
      '/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers',
      { metadata, spec: { scaleTargetRef, minReplicas: 0, maxReplicas: 2, metrics: [{ type: 'External', external }] } },
      [422, 422, 201],
    ],
  ])('validates %s', async (_, path, object, wanted) => expect(codes(await created(path, object))).toEqual(wanted))

  it('drops and defaults fields by its gates', async () => {
    const classes = await created('/apis/resource.k8s.io/v1/deviceclasses', {
      metadata,
      spec: { extendedResourceName: 'example.com/gpu' },
    })
    expect(classes.map(({ json }) => 'extendedResourceName' in json.spec)).toEqual([false, true, true])
    const labels = { app: 'x' }
    const sets = await created('/apis/apps/v1/namespaces/default/statefulsets', {
      metadata,
      spec: { selector: { matchLabels: labels }, template: { ...pod({}), metadata: { labels } } },
    })
    expect(sets.map(({ json }) => json.spec.updateStrategy.rollingUpdate.maxUnavailable)).toEqual([
      undefined,
      undefined,
      1,
    ])
  })

  it("limits changes to a suspended Job's resources", async () => {
    const jobs = '/apis/batch/v1/namespaces/default/jobs'
    const template = { spec: { restartPolicy: 'Never', containers: [container] } }
    const patch = {
      spec: { template: { spec: { containers: [{ name: 'c', resources: { requests: { cpu: '1' } } }] } } },
    }
    const patched = await each(async (server) => {
      await server.call('POST', jobs, { metadata, spec: { suspend: true, template } })
      return server.call('PATCH', `${jobs}/x`, patch, { 'content-type': 'application/strategic-merge-patch+json' })
    })
    expect(codes(patched)).toEqual([422, 200, 200])
  })
})

describe("1.37's kinds", () => {
  const certificates = '/apis/certificates.k8s.io/v1'

  it('validates a ClusterTrustBundle', async () => {
    const create = async (name: string, spec: object) =>
      (await newest.call('POST', `${certificates}/clustertrustbundles`, { metadata: { name }, spec })).json
    const spec = { signerName: 'example.com/ca', trustBundle: certificate }
    expect(await create('example.com:ca:a', spec)).toMatchObject({ spec })
    expect((await create('a', spec)).message).toContain('must be named with prefix example.com:ca:')
    expect((await create('a', { trustBundle: ecRequest })).message).toContain('entry 0 has bad block type')
    expect((await create('a', { trustBundle: `${certificate}\n${certificate}` })).message).toContain(
      'duplicate trust anchor (indices [0 1])',
    )
  })

  it('lets a signer answer a PodCertificateRequest once', async () => {
    const path = `${certificates}/namespaces/default/podcertificaterequests`
    const spec = {
      ...{ signerName: 'example.com/ca', podName: 'p', podUID: '1', nodeName: 'n', nodeUID: '2' },
      ...{ serviceAccountName: 'default', serviceAccountUID: '3' },
      stubPKCS10Request: ecRequest.replace(/-----.*-----|\s/g, ''),
    }
    const { json, headers } = await newest.call('POST', path, { metadata, spec })
    expect(json.spec.maxExpirationSeconds).toBe(86_400)
    expect(headers.warning).toContain('a PodCertificateRequest is not simulated')
    const answer = (type: string, more = {}) => {
      const conditions = [{ type, status: 'True', reason: 'Test', lastTransitionTime: '2026-01-01T00:00:00Z' }]
      const patch = { status: { conditions, ...more } }
      return newest.call('PATCH', `${path}/x/status`, patch, { 'content-type': 'application/merge-patch+json' })
    }
    expect((await answer('Issued', { certificateChain: certificate })).json.message).toContain(
      'was not issued to the requested public key',
    )
    expect((await answer('Denied')).status).toBe(200)
    expect((await answer('Failed')).json.message).toContain('immutable after PodCertificateRequest is issued')
  })

  it("lets a node read trust bundles, and request only its own pods' certificates", async () => {
    const asNode = (method: string, path: string, body?: object, name = 'n') =>
      newest.call(method, path, body, {}, { commonName: `system:node:${name}`, organizations: ['system:nodes'] })
    const uidOf = async (path: string, object: object) => (await newest.call('POST', path, object)).json.metadata.uid
    const podCertificate = { signerName: 'example.com/ca', keyType: 'ED25519', keyPath: 'key.pem' }
    const volumes = [{ name: 'v', projected: { sources: [{ podCertificate }] } }]
    const spec = {
      ...{ signerName: 'example.com/ca', podName: 'signed', nodeName: 'n', serviceAccountName: 'default' },
      nodeUID: await uidOf('/api/v1/nodes', { metadata: { name: 'n' } }),
      podUID: await uidOf(`${core}/pods`, { ...pod({ nodeName: 'n', volumes }), metadata: { name: 'signed' } }),
      serviceAccountUID: (await newest.call('GET', `${core}/serviceaccounts/default`)).json.metadata.uid,
      stubPKCS10Request: ecRequest.replace(/-----.*-----|\s/g, ''),
    }
    const path = `${certificates}/namespaces/default/podcertificaterequests`
    const request = (change: object, node?: string) =>
      asNode('POST', path, { metadata: { name: 'own' }, spec: { ...spec, ...change } }, node)
    await newest.kernel.runFor(1_000)
    expect((await request({}, 'other')).json.message).toContain('which is not the requesting node')
    expect((await request({ signerName: 'example.com/other' })).json.message).toContain('no podCertificate volume')
    expect((await request({ podUID: '1' })).json.message).toContain('differs from that of pods "signed"')
    expect((await request({})).status).toBe(201)
    await newest.kernel.runFor(1_000)
    expect(
      codes([
        await asNode('GET', `${certificates}/clustertrustbundles`),
        await asNode('GET', `${path}/own`),
        await asNode('GET', `${path}?fieldSelector=spec.nodeName=n`),
        await asNode('GET', path),
        await asNode('GET', `${path}/own`, undefined, 'other'),
        await asNode('DELETE', `${path}/own`),
      ]),
    ).toEqual([200, 200, 200, 403, 403, 403])
  })

  it('marks only the effective default StorageClass', async () => {
    const path = '/apis/storage.k8s.io/v1/storageclasses'
    const annotations = { 'storageclass.kubernetes.io/is-default-class': 'true' }
    const names = await each(async (server) => {
      for (const name of ['a', 'b']) {
        await server.call('POST', path, { metadata: { name, annotations }, provisioner: 'example.com/disks' })
        await server.kernel.runFor(2_000)
      }
      const accept = 'application/json;as=Table;v=v1;g=meta.k8s.io'
      const { rows } = (await server.call('GET', path, undefined, { accept })).json
      expect(rows[0].object.metadata.annotations).toEqual(annotations)
      return rows.map(({ cells }: { cells: string[] }) => cells[0]).join()
    })
    expect(names).toEqual(['a (default),b (default)', 'a (default),b (default)', 'a,b (default)'])
  })

  const sources = [{ clusterTrustBundle: { name: 'a', path: 'ca.pem' } }]
  it.each([
    ['a DeviceTaintRule', '/apis/resource.k8s.io/v1/devicetaintrules', { taint: { key: 'a', effect: 'NoSchedule' } }],
    [
      'a StorageVersionMigration',
      '/apis/storagemigration.k8s.io/v1/storageversionmigrations',
      { resource: { resource: 'secrets' } },
    ],
    [
      'a clusterTrustBundle projected volume source',
      `${core}/pods`,
      pod({ volumes: [{ name: 'v', projected: { sources } }] }).spec,
    ],
  ])('stores %s with a note', async (feature, path, spec) => {
    const { status, headers } = await newest.call('POST', path, { metadata, spec })
    expect(status).toBe(201)
    expect(headers.warning).toContain(`orrery: ${feature} is not simulated`)
    expect(newest.kernel.notes.list().entries.map((note) => note.feature)).toContain(feature)
  })
})
