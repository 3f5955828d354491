import { describe, expect, test } from 'vitest'
import type { Status } from '../../../api/generated/types.ts'
import { SimulatedDisk } from '../../../kernel/disk.ts'
import { HttpClient, type ClientCertificate, type HttpResponse, type HttpStream } from '../../../kernel/http.ts'
import { Machine } from '../../../kernel/machine.ts'
import { CriError } from '../../cri.ts'
import { KubeletBench } from '../testing/bench.ts'
import { containerForLogs } from './container-logs.ts'
import { type PortForwardFrame, type StreamFrame } from '../../../api/contracts/kubelet-streams.ts'
import { exitCodeOf } from '../../../api/contracts/testing/exit-code.ts'

const apiServer: ClientCertificate = {
  commonName: 'kube-apiserver-kubelet-client',
  organizations: ['kubeadm:cluster-admins'],
}

class TestClient {
  readonly b: KubeletBench
  readonly #host

  constructor(b: KubeletBench) {
    this.b = b
    this.#host = new Machine(
      b.network,
      'controlplane',
      '192.168.64.10',
      new SimulatedDisk(b.kernel, 'controlplane'),
    ).start('kube-apiserver', () => ({}))
  }

  #client(certificate: ClientCertificate | undefined): HttpClient {
    return new HttpClient(this.#host, { address: '192.168.64.11', port: 10250 }, certificate)
  }

  async get(
    path: string,
    certificate: ClientCertificate | undefined = apiServer,
    method = 'GET',
  ): Promise<{ status: number; text: string }> {
    const response: HttpResponse = await this.b.kernel.settle(
      this.#client(certificate).request({ method, path, headers: {} }),
    )
    return { status: response.status, text: new TextDecoder().decode(response.body as Uint8Array) }
  }

  stream(path: string): Promise<HttpStream> {
    return this.b.kernel.settle(this.#client(apiServer).stream({ method: 'POST', path, headers: {} }))
  }
}

async function bench(): Promise<TestClient> {
  const b = new KubeletBench()
  const text = (words: string): Uint8Array => new TextEncoder().encode(words)
  b.runtime.programs.set('nginx', {
    pullMs: 10,
    exec: (command) =>
      command[0] === 'missing'
        ? new CriError(
            'Unknown',
            'failed to exec in container: failed to start exec "abc": OCI runtime exec failed: exec failed: unable to start container process: exec: "missing": executable file not found in $PATH',
          )
        : {
            exitCode: command[0] === 'false' ? 3 : 0,
            stdout: text(`${command.join(' ')}\n`),
            stderr: text('warned\n'),
          },
    serve: (stack) =>
      stack.listen(80, (connection) =>
        connection.onMessage((message) =>
          connection.send({ kind: 'traffic', label: 'echo', bytes: 0, body: message.body }),
        ),
      ),
  })
  await b.run(1_000)
  b.pod('web')
  await b.run(2_000)
  return new TestClient(b)
}

const logPath = (client: TestClient): string => client.b.runtime.configOf('web', 'main')!.logPath

describe('authentication and authorization', () => {
  test.each<[string, ClientCertificate | undefined, number, string]>([
    ['an anonymous client', undefined, 401, 'Unauthorized'],
    [
      'another node',
      { commonName: 'system:node:worker-2', organizations: ['system:nodes'] },
      403,
      'Forbidden (user=system:node:worker-2, verb=get, resource=nodes, subresource(s)=[pods proxy])\n',
    ],
    ['the API server', apiServer, 200, ''],
    ['an administrator', { commonName: 'kubernetes-admin', organizations: ['system:masters'] }, 200, ''],
  ])('%s', async (_, certificate, status, text) => {
    const client = await bench()
    // An explicit undefined means no certificate here.
    const answer = certificate
      ? await client.get('/pods', certificate)
      : await client.b.kernel
          .settle(
            new HttpClient(client.b.process, { address: '192.168.64.11', port: 10250 }).request({
              method: 'GET',
              path: '/pods',
              headers: {},
            }),
          )
          .then((response) => ({
            status: response.status,
            text: new TextDecoder().decode(response.body as Uint8Array),
          }))
    expect(answer.status).toBe(status)
    if (text) expect(answer.text).toBe(text)
  })

  const ask = async (client: TestClient, path: string, authorization: string): Promise<string> => {
    const response = await client.b.kernel.settle(
      new HttpClient(client.b.process, { address: '192.168.64.11', port: 10250 }).request({
        method: 'GET',
        path,
        headers: { authorization },
      }),
    )
    return response.status === 200
      ? '200'
      : `${response.status} ${new TextDecoder().decode(response.body as Uint8Array).trim()}`
  }

  test('a bearer token is authorized per node subresource', async () => {
    const client = await bench()
    client.b.tokens.set('good', 'system:serviceaccount:monitoring:agent')
    client.b.allows = (user, _groups, subresource) =>
      user === 'system:serviceaccount:monitoring:agent' && (subresource === 'metrics' || subresource === 'healthz')
    expect(await ask(client, '/metrics', 'Bearer good')).toBe('200')
    expect(await ask(client, '/metrics/cadvisor', 'bearer good')).toBe('200')
    expect(await ask(client, '/healthz', 'Bearer good')).toBe('200')
    const forbidden = (subresources: string): string =>
      `403 Forbidden (user=system:serviceaccount:monitoring:agent, verb=get, resource=nodes, subresource(s)=[${subresources}])`
    expect(await ask(client, '/pods', 'Bearer good')).toBe(forbidden('pods proxy'))
    expect(await ask(client, '/runningpods/', 'Bearer good')).toBe(forbidden('pods proxy'))
    expect(await ask(client, '/configz', 'Bearer good')).toBe(forbidden('configz proxy'))
    expect(await ask(client, '/stats/summary', 'Bearer good')).toBe(forbidden('stats'))
    expect(await ask(client, '/logs/x', 'Bearer good')).toBe(forbidden('log'))
    expect(await ask(client, '/containerLogs/default/web/main', 'Bearer good')).toBe(forbidden('proxy'))
    expect(await ask(client, '/%zz', 'Bearer good')).toBe(forbidden('proxy'))
  })

  test.each(['Bearer bad', 'Bearer', 'Basic Zm9vOmJhcg==', 'Bearer  good', ''])(
    'the Authorization header %j gets 401',
    async (authorization) => {
      const client = await bench()
      client.b.tokens.set('good', 'alice')
      client.b.allows = () => true
      expect(await ask(client, '/metrics', authorization)).toBe('401 Unauthorized')
    },
  )

  test('caches allow decisions for five minutes, and denials for 30 seconds', async () => {
    const client = await bench()
    client.b.tokens.set('good', 'alice')
    let asked = 0
    let allowed = false
    client.b.allows = () => {
      asked++
      return allowed
    }
    for (const _ of [1, 2]) expect(await ask(client, '/metrics', 'Bearer good')).toContain('403')
    expect(asked).toBe(1)
    allowed = true
    await client.b.run(31_000)
    for (const _ of [1, 2]) expect(await ask(client, '/metrics', 'Bearer good')).toBe('200')
    expect(asked).toBe(2)
    allowed = false
    await client.b.run(299_000)
    expect(await ask(client, '/metrics', 'Bearer good')).toBe('200')
    await client.b.run(2_000)
    expect(await ask(client, '/metrics', 'Bearer good')).toContain('403')
  })

  test('rejects unknown paths and methods', async () => {
    const client = await bench()
    expect(await client.get('/nothing')).toEqual({ status: 404, text: '404 page not found\n' })
    expect((await client.get('/pods', apiServer, 'DELETE')).status).toBe(405)
  })
})

describe('read-only endpoints', () => {
  test('serves pods, health, metrics and stats', async () => {
    const client = await bench()
    const pods = JSON.parse((await client.get('/pods')).text) as {
      items: { metadata: { name: string }; status: { phase: string } }[]
    }
    expect(pods.items.map((pod) => `${pod.metadata.name} ${pod.status.phase}`)).toEqual(['web Running'])
    expect(await client.get('/healthz')).toEqual({ status: 200, text: 'ok' })
    const metrics = (await client.get('/metrics')).text
    for (const line of [
      'kubelet_running_pods 1',
      'kubelet_started_containers_total{container_type="container"} 1',
      'kubelet_runtime_operations_total{operation_type="create_container"} 1',
      'kubelet_pod_start_duration_seconds_count 1',
      'kubelet_http_requests_total{long_running="false",method="GET",path="healthz",server_type="readwrite"} 1',
    ])
      expect(metrics).toContain(`${line}\n`)
    const names = [...metrics.matchAll(/^# TYPE (\S+)/gm)].map(([, name]) => name)
    expect(names).toEqual([...new Set(names)].sort())
    const resource = (await client.get('/metrics/resource')).text
    expect(resource).toMatch(/^node_memory_working_set_bytes \d+ \d{13}$/m)
    expect(JSON.parse((await client.get('/stats/summary')).text)).toMatchObject({
      node: { nodeName: 'worker-1', memory: { usageBytes: expect.any(Number), rssBytes: expect.any(Number) } },
      pods: [{ podRef: { name: 'web' } }],
    })
  })

  test('times the pulls that succeed', async () => {
    const client = await bench()
    const pulls = async (sample: string): Promise<number> => {
      const lines = (await client.get('/metrics')).text.split('\n')
      const own = lines.filter(
        (line) => line.startsWith('kubelet_image_pull_duration_seconds') && line.includes(sample),
      )
      return own.reduce((sum, line) => sum + Number(line.split(' ')[1]), 0)
    }
    const read = async (): Promise<number[]> => [
      await pulls('_count'),
      await pulls('le="5"'),
      await pulls('le="10"'),
      await pulls('_sum'),
    ]
    const before = await read()
    client.b.runtime.programs.set('slow', { pullMs: 7_000 })
    client.b.pod('slow', { containers: [{ name: 'main', image: 'slow:1' }] })
    await client.b.run(12_000)
    expect((await read()).map((value, index) => Math.round(value - before[index]!))).toEqual([1, 0, 1, 7])
  })

  test('counts each terminated container once', async () => {
    const client = await bench()
    client.b.runtime.programs.set('crash', { endsAfterMs: 100, exitCode: 139 })
    client.b.pod('crash', { restartPolicy: 'Never', containers: [{ name: 'main', image: 'crash:1' }] })
    await client.b.run(12_000)
    expect((await client.get('/metrics')).text).toContain(
      'kubelet_terminated_containers_total{container_type="container",exit_code="139",reason="Error"} 1\n',
    )
  })

  test('reports probe, file system and process metrics', async () => {
    const client = await bench()
    client.b.runtime.programs.set('probed', { pullMs: 10 })
    client.b.pod('probed', {
      containers: [
        {
          name: 'main',
          image: 'probed:1',
          readinessProbe: { exec: { command: ['true'] }, periodSeconds: 5 },
          livenessProbe: { tcpSocket: { port: 9 }, periodSeconds: 5, failureThreshold: 10 },
        },
      ],
    })
    client.b.runtime.used.set('probed', { writtenBytes: 5000, logBytes: 700, processes: 3 })
    await client.b.run(12_000)
    const uid = client.b.get('probed')!.metadata.uid
    const probes = (await client.get('/metrics/probes')).text
    expect(probes).toMatch(
      new RegExp(
        `^prober_probe_total\\{container="main",namespace="default",pod="probed",pod_uid="${uid}",probe_type="Readiness",result="successful"\\} [234]$`,
        'm',
      ),
    )
    expect(probes).toMatch(/probe_type="Liveness",result="failed"\} [234]$/m)
    expect((await client.get('/metrics/cadvisor')).text).toMatch(/^machine_memory_bytes \d+ \d{13}$/m)
    const summary = JSON.parse((await client.get('/stats/summary')).text) as {
      node: { fs: object; rlimit: object }
      pods: { podRef: { name: string } }[]
    }
    expect(summary.node.fs).toMatchObject({ capacityBytes: 100 * 1024 ** 3, availableBytes: expect.any(Number) })
    expect(summary.node.rlimit).toMatchObject({ maxpid: 32768 })
    expect(summary.pods.find((each) => each.podRef.name === 'probed')).toMatchObject({
      'ephemeral-storage': { usedBytes: expect.any(Number) },
      process_stats: { process_count: expect.any(Number) },
    })
  })
})

describe('logs', () => {
  test('supports all query options', async () => {
    const client = await bench()
    const { runtime } = client.b
    for (const line of ['one', 'two', 'three']) {
      runtime.log(logPath(client), line)
      await client.b.run(1_000)
    }
    const path = '/containerLogs/default/web/main'
    expect(await client.get(path)).toEqual({ status: 200, text: 'one\ntwo\nthree\n' })
    expect((await client.get(`${path}?tailLines=1`)).text).toBe('three\n')
    expect((await client.get(`${path}?tailLines=0`)).text).toBe('')
    expect((await client.get(`${path}?limitBytes=6`)).text).toBe('one\ntw')
    expect((await client.get(`${path}?sinceSeconds=2`)).text).toBe('three\n')
    expect((await client.get(`${path}?sinceTime=2026-01-01T00:00:04Z`)).text).toBe('two\nthree\n')
    expect((await client.get(`${path}?timestamps=true&tailLines=1`)).text).toMatch(
      /^2026-01-01T00:00:05\.\d{9}Z three\n$/,
    )
  })

  test('follow streams until the container exits', async () => {
    const client = await bench()
    client.b.runtime.log(logPath(client), 'early')
    const followed = await client.b.kernel.settle(
      new HttpClient(
        client.b.machine.start('reader', () => ({})),
        { address: '192.168.64.11', port: 10250 },
        apiServer,
      ).stream({ method: 'GET', path: '/containerLogs/default/web/main?follow=true', headers: {} }),
    )
    let text = ''
    let ended = false
    followed.onData((data) => (text += new TextDecoder().decode(data as Uint8Array)))
    followed.onEnd(() => (ended = true))
    await client.b.run(100)
    client.b.runtime.log(logPath(client), 'late')
    await client.b.run(100)
    expect(text).toBe('early\nlate\n')
    expect(ended).toBe(false)
    client.b.runtime.end('main', 0)
    await client.b.run(500)
    expect(ended).toBe(true)
  })

  test('previous selects the previous container', async () => {
    const client = await bench()
    expect(await client.get('/containerLogs/default/web/main?previous=true')).toEqual({
      status: 400,
      text: 'previous terminated container "main" in pod "web" not found',
    })
    client.b.runtime.log(logPath(client), 'first life')
    client.b.runtime.end('main', 1)
    await client.b.run(2_000)
    client.b.runtime.log(logPath(client), 'second life')
    expect((await client.get('/containerLogs/default/web/main?previous=true')).text).toBe('first life\n')
    expect((await client.get('/containerLogs/default/web/main')).text).toBe('second life\n')
  })

  test.each([
    ['/containerLogs/default/none/main', 404, 'pod "none" not found\n'],
    ['/containerLogs/default/web/none', 404, 'container "none" not found in pod "web"\n'],
    ['/containerLogs/default/web', 400, '{"message": "Missing container name."}'],
    ['/containerLogs/default/web/main?tailLines=x', 400, '{"message": "Unable to decode query."}'],
  ])('%s: %d', async (path, status, text) => {
    const client = await bench()
    expect(await client.get(path)).toEqual({ status, text })
  })

  test.each([
    [{ waiting: { reason: 'ContainerCreating' } }, 'container "c" in pod "p" is waiting to start: ContainerCreating'],
    [
      { waiting: { reason: 'ImagePullBackOff' } },
      'container "c" in pod "p" is waiting to start: trying and failing to pull image',
    ],
    [{ waiting: { reason: 'ErrImagePull' } }, 'container "c" in pod "p" is waiting to start: image can\'t be pulled'],
  ])('the state %j has no log: %s', (state, problem) => {
    expect(
      containerForLogs({ name: 'c', image: '', imageID: '', ready: false, restartCount: 0, state }, 'c', 'p', false),
    ).toEqual({ problem })
  })
})

async function session(
  client: TestClient,
  path: string,
  act?: (stream: HttpStream) => void,
): Promise<{ output: string; status: Status | undefined; head: number }> {
  const stream = await client.stream(path)
  let output = ''
  let status: Status | undefined
  stream.onData((data) => {
    const frame = data as StreamFrame
    if (frame.channel === 'stdout' || frame.channel === 'stderr')
      output += `${frame.channel}: ${new TextDecoder().decode(frame.bytes)}`
    else if (frame.channel === 'error') status = frame.status
  })
  act?.(stream)
  await client.b.run(500)
  return { output, status, head: stream.response.status }
}

describe('exec', () => {
  test('relays output and the exit code', async () => {
    const client = await bench()
    const good = await session(client, '/exec/default/web/main?command=echo&command=hi&output=1&error=1')
    expect(good).toMatchObject({
      head: 101,
      output: 'stdout: echo hi\nstderr: warned\n',
      status: { status: 'Success' },
    })
    const bad = await session(client, '/exec/default/web/main?command=false&output=1&error=1')
    expect(exitCodeOf(bad.status!)).toBe(3)
    expect(bad.status!.message).toBe('command terminated with non-zero exit code: exit status 3')
  })

  test('reports why a command cannot run', async () => {
    const client = await bench()
    const none = await session(client, '/exec/default/web/main?command=missing&output=1&error=1')
    expect(none.status).toMatchObject({
      status: 'Failure',
      reason: 'InternalError',
      message:
        'Internal error occurred: error executing command in container: failed to exec in container: failed to start exec "abc": OCI runtime exec failed: exec failed: unable to start container process: exec: "missing": executable file not found in $PATH',
    })
    expect(await client.get('/exec/default/web/none?command=x&output=1', apiServer, 'POST')).toEqual({
      status: 500,
      text: 'container not found ("none")',
    })
    expect(await client.get('/attach/default/web/none?output=1', apiServer, 'POST')).toEqual({
      status: 500,
      text: 'container none not found in pod web_default',
    })
  })

  test('attach forwards stdin', async () => {
    const client = await bench()
    const result = await session(client, '/attach/default/web/main?input=1&output=1', (stream) => {
      stream.send({ channel: 'stdin', bytes: new TextEncoder().encode('hello') } satisfies StreamFrame)
      stream.send({ channel: 'close', of: 'stdin' } satisfies StreamFrame)
    })
    expect(result).toMatchObject({ output: 'stdout: hello', status: { status: 'Success' } })
  })
})

describe('port forwarding', () => {
  test("forwards bytes to a pod's port, and reports a refused connection", async () => {
    const client = await bench()
    const stream = await client.stream('/portForward/default/web')
    const frames: PortForwardFrame[] = []
    stream.onData((data) => frames.push(data as PortForwardFrame))
    stream.send({ channel: 'open', id: 1, port: 80 } satisfies PortForwardFrame)
    stream.send({ channel: 'data', id: 1, bytes: new TextEncoder().encode('ping') } satisfies PortForwardFrame)
    stream.send({ channel: 'open', id: 2, port: 81 } satisfies PortForwardFrame)
    await client.b.run(500)
    expect(
      frames.map((frame) =>
        frame.channel === 'data'
          ? `data ${frame.id} ${new TextDecoder().decode(frame.bytes)}`
          : `${frame.channel} ${frame.id}`,
      ),
    ).toEqual(['error 2', 'close 2', 'data 1 ping'])
    expect(frames[0]).toMatchObject({
      message: expect.stringContaining('IPv4: dial tcp4 127.0.0.1:81: connect: connection refused') as string,
    })
  })
})
