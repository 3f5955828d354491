import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { EndpointSlice, Service } from '../../../api/generated/types.ts'
import { nodeHost } from '../../../kernel/host.node.ts'
import { Kernel } from '../../../kernel/kernel.ts'
import { startWebhookServer } from '../testing/webhook-server.node.ts'
import type { WebhookServer } from '../testing/webhook-server.node.ts'
import { RecordingEgress } from './egress.ts'
import type { OutboundResponse, OutboundCall } from './egress.ts'
import { httpsTransport } from './https.node.ts'
import { addressOfService } from './service-address.ts'
import type { ServiceLookup } from './service-address.ts'

const call: OutboundCall = { url: 'https://hook.example/', body: '{}', headers: {}, timeoutMs: 1_000 }

describe("a webhook's Service", () => {
  const lookup = (
    spec: object | undefined,
    addresses: readonly string[] = [],
    endpoint: object = {},
  ): ServiceLookup => ({
    service: () =>
      spec &&
      ({
        metadata: { name: 's', namespace: 'n' },
        spec: { ports: [{ name: 'https', port: 443, targetPort: 8443 }], ...spec },
      } as Service),
    slices: () => [
      {
        ports: [{ name: 'https', port: 8443 }],
        endpoints: addresses.map((address) => ({ addresses: [address], ...endpoint })),
      } as EndpointSlice,
    ],
    isSimulated: (address) => address.startsWith('192.168.64.'),
  })

  it.each<[string, ServiceLookup, object | string]>([
    [
      'its cluster IP',
      lookup({ clusterIP: '10.96.0.7', selector: { a: 'b' } }),
      { address: '10.96.0.7', port: 443, outside: false },
    ],
    [
      'its cluster IP, even without a selector',
      lookup({ clusterIP: '10.96.0.7' }, ['192.168.64.11']),
      { address: '10.96.0.7', port: 443, outside: false },
    ],
    [
      'a manual endpoint outside the simulation',
      lookup({ clusterIP: '10.96.0.7' }, ['192.168.64.11', '172.20.0.1']),
      { address: '172.20.0.1', port: 8443, outside: true },
    ],
    [
      'its cluster IP, ignoring stale pod endpoints',
      lookup({ clusterIP: '10.96.0.7' }, ['10.244.0.9'], { targetRef: { kind: 'Pod' } }),
      { address: '10.96.0.7', port: 443, outside: false },
    ],
    [
      'its cluster IP, ignoring unready endpoints',
      lookup({ clusterIP: '10.96.0.7' }, ['172.20.0.1'], { conditions: { ready: false } }),
      { address: '10.96.0.7', port: 443, outside: false },
    ],
    [
      'its ExternalName',
      lookup({ type: 'ExternalName', externalName: 'hook.example' }),
      { address: 'hook.example', port: 443, outside: true },
    ],
    ['an error without a Service', lookup(undefined), 'service "s" not found'],
    [
      'an error without a port',
      lookup({ clusterIP: '10.96.0.7', ports: [{ port: 80 }] }),
      'no service port 443 found for service "s"',
    ],
    ['an error without a cluster IP', lookup({ clusterIP: 'None' }), 'cannot route to service with ClusterIP "None"'],
  ])('resolves to %s', (_what, given, expected) => {
    if (typeof expected === 'string') expect(() => addressOfService(given, 'n', 's', 443)).toThrow(expected)
    else expect(addressOfService(given, 'n', 's', 443)).toEqual(expected)
  })
})

describe('the egress', () => {
  const kernelOf = (): Kernel => new Kernel({ host: nodeHost, seed: 1, epoch: 0 })

  it("records responses and delivers them under the caller's trace span", async () => {
    const kernel = kernelOf()
    const results = new Map<string, (response: OutboundResponse) => void>()
    const egress = new RecordingEgress(
      kernel,
      (label, data, run) => kernel.input(label, data, run),
      ({ url }) => new Promise((resolve) => results.set(url, resolve)),
    )
    const received: unknown[] = []
    for (const name of ['a', 'b']) {
      kernel.schedule(
        0,
        () => {
          const span = kernel.trace.start('x', name)
          void egress
            .call({ ...call, url: `https://${name}.example/` })
            .then((response) =>
              received.push([name, 'body' in response && response.body, kernel.trace.current === span.id]),
            )
        },
        0,
      )
    }
    await kernel.runFor(1)
    results.get('https://b.example/')!({ status: 200, contentType: '', body: 'B' })
    results.get('https://a.example/')!({ status: 200, contentType: '', body: 'A' })
    await Promise.resolve()
    await kernel.runFor(1)
    expect(received).toEqual([
      ['b', 'B', true],
      ['a', 'A', true],
    ])
    expect(kernel.inputs.recorded.map(({ label, data }) => [label, (data as { id: number }).id])).toEqual([
      ['outbound', 2],
      ['outbound', 1],
    ])
  })

  it('fails calls when it has no transport', async () => {
    const kernel = kernelOf()
    expect(await new RecordingEgress(kernel, () => undefined, undefined).call(call)).toEqual({
      problem: 'calls outside the simulation are disabled',
    })
  })

  it('holds virtual time during a call at maximum speed', async () => {
    const kernel = kernelOf()
    const egress = new RecordingEgress(
      kernel,
      (label, data, run) => kernel.input(label, data, run),
      async () => {
        await new Promise((resolve) => setTimeout(resolve, 30))
        return { status: 200, contentType: '', body: '' }
      },
      () => true,
    )
    let at = -1
    kernel.schedule(5, () => void egress.call(call).then(() => (at = kernel.now())))
    await kernel.runUntil(60_000)
    expect(at).toBe(5)
  })
})

describe('real HTTPS calls', () => {
  let server: WebhookServer
  const transport = httpsTransport()
  beforeAll(async () => {
    server = await startWebhookServer()
    server.on('/', () => ({ ok: true }))
  })
  afterAll(async () => {
    transport.close()
    await server.close()
  })
  const real = (more: Partial<OutboundCall> = {}): Promise<OutboundResponse> =>
    transport.perform({ ...call, url: `${server.url}/`, authorities: atob(server.caBundle), ...more })

  it('connect to the addresses of their permit, and do not resolve the name', async () => {
    const url = `https://hook.invalid:${server.port}/`
    expect(await real({ url, insecure: true, addresses: ['127.0.0.1'] })).toMatchObject({ status: 200 })
  })

  it('reuse their connection, and reconnect when it closes', async () => {
    expect(await real()).toMatchObject({ status: 200, body: '{"ok":true}' })
    expect(await real()).toMatchObject({ status: 200 })
    await server.close()
    expect(await real()).toEqual({ problem: `dial tcp 127.0.0.1:${server.port}: connect: connection refused` })
    server = await startWebhookServer()
    server.on('/', () => ({ ok: true }))
    expect(await real({ authorities: atob(server.caBundle) })).toMatchObject({ status: 200 })
  })

  it.each<[string, Partial<OutboundCall>, RegExp]>([
    [
      'a mismatched server name',
      { serverName: 'hook.default.svc' },
      /^tls: failed to verify certificate: x509: certificate is valid for .*, not hook\.default\.svc$/,
    ],
    [
      'an unknown CA',
      { authorities: '-----BEGIN CERTIFICATE-----\n-----END CERTIFICATE-----\n' },
      /tls|PEM|certificate/i,
    ],
  ])('fail for %s', async (_what, more, problem) => {
    const response = await real(more)
    expect('problem' in response && response.problem).toMatch(problem)
  })
})
