import { Agent, request } from 'node:https'
import { describe, expect, test } from 'vitest'
import { deploymentKind } from '../../../main/api/kinds/apps/deployment.ts'
import { podKind } from '../../../main/api/kinds/core/pod/pod.ts'
import type { Deployment, Pod } from '../../../main/api/generated/types.ts'
import { isPodReady } from '../../../main/api/machinery/pod.ts'
import type { RecordedInput } from '../../../main/kernel/input-log.ts'
import { openConsole } from '../../../main/cluster/console/console.node.ts'
import { openApiListener } from '../../../main/cluster-thread/listeners/api-listener.node.ts'
import { openEtcdEndpoints } from '../../../main/cluster-thread/listeners/etcd-listener.node.ts'
import { createPki } from '../../../main/control-plane/apiserver/pki/pki.node.ts'
import { runThroughConsole } from './console-client.ts'
import { replayRun } from '../../../main/experiments/replay/replay.ts'
import { bootedLab, createLab, type SimulatedLab } from '../support/simulated-lab.ts'

const nginx = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'nginx-deployment', namespace: 'default' },
  spec: {
    replicas: 3,
    selector: { matchLabels: { app: 'nginx' } },
    template: {
      metadata: { labels: { app: 'nginx' } },
      spec: { containers: [{ name: 'nginx', image: 'nginx:1.14', ports: [{ containerPort: 80 }] }] },
    },
  },
} as Deployment

async function readyPods(lab: SimulatedLab): Promise<Pod[]> {
  return (await lab.client.list(podKind, { namespace: 'default', labelSelector: 'app=nginx' })).items.filter(isPodReady)
}

async function deployed(lab: SimulatedLab): Promise<void> {
  await lab.settle(lab.client.create(deploymentKind, nginx))
  await lab.until(async () => (await readyPods(lab)).length === 3, 120_000, 'three pods Ready')
}

describe('a whole cluster', () => {
  test('becomes Ready and runs a Deployment on its workers', async () => {
    const lab = await bootedLab()
    await deployed(lab)
    const nodes = new Set((await lab.settle(readyPods(lab))).map((pod) => pod.spec!.nodeName))
    expect([...nodes].every((name) => name?.startsWith('worker-'))).toBe(true)
    expect(nodes.size).toBeGreaterThan(1)
  })

  test('the same seed gives the same trace, and a different seed a different one', async () => {
    const digest = async (seed: number): Promise<string> => {
      const lab = await bootedLab({ seed, digest: true })
      await deployed(lab)
      return lab.traceDigest()
    }
    const first = await digest(7)
    expect(await digest(7)).toBe(first)
    expect(await digest(8)).not.toBe(first)
  })

  test('a live run’s recorded inputs, replayed with its seed, give that run’s trace', async () => {
    const live = await withoutTester(11)
    const { cluster } = live
    const send = (method: string, path: string, body?: object): void => {
      cluster.inputs.send(
        {
          method,
          path,
          headers: { 'user-agent': 'kubectl/v1.36.2', 'content-type': 'application/json' },
          ...(body ? { body: new TextEncoder().encode(JSON.stringify(body)) } : {}),
        },
        { onHead: () => {}, onData: () => {}, onEnd: () => {} },
      )
    }
    send('POST', '/apis/apps/v1/namespaces/default/deployments', nginx)
    await cluster.kernel.runFor(7_000)
    send('PATCH', '/nowhere')
    send('DELETE', '/apis/apps/v1/namespaces/default/deployments/nginx-deployment')
    await cluster.kernel.runFor(500)
    cluster.fault({ type: 'powerOff', machine: 'worker-2' })
    await cluster.kernel.runFor(20_000)
    const recorded = [...cluster.kernel.inputs.recorded]
    expect(recorded.map((input) => input.label)).toEqual(['api', 'api', 'api', 'fault'])

    const again = createLab({ seed: 11, digest: true })
    stopTester(again)
    again.cluster.boot()
    replayRun(
      again.cluster,
      recorded.map((input) => JSON.parse(JSON.stringify(input)) as RecordedInput),
    )
    await again.cluster.kernel.runUntil(cluster.kernel.now())
    expect(again.cluster.kernel.executed).toBe(cluster.kernel.executed)
    expect(again.traceDigest()).toBe(live.traceDigest())
  })
})

describe('a run paced by the wall clock', () => {
  test('replays from its inputs event for event, despite their arbitrary timing', async () => {
    const live = createLab({ seed: 21, digest: true })
    stopTester(live)
    const { cluster } = live
    const pki = createPki({ now: Date.now() })
    const edge = await openApiListener(cluster, pki, 0)
    const etcd = await openEtcdEndpoints(cluster, pki)
    const console = await openConsole(cluster)
    const agent = new Agent({
      keepAlive: true,
      ca: pki.ca.certificate,
      cert: pki.admin.certificate,
      key: pki.admin.key,
    })
    const statuses: number[] = []
    const send = (method: string, path: string, body?: object): Promise<void> =>
      new Promise((resolve, reject) => {
        const sent = request(
          { host: '127.0.0.1', port: edge.port, method, path, agent, headers: { 'content-type': 'application/json' } },
          (response) => {
            statuses.push(response.statusCode!)
            response.resume()
            response.on('end', resolve)
          },
        )
        sent.on('error', reject)
        sent.end(body && JSON.stringify(body))
      })
    cluster.boot()
    cluster.pacer.setSpeed(20)
    cluster.pacer.resume(cluster.kernel.now() + 15_000)
    await cluster.ready
    await send('POST', '/apis/apps/v1/namespaces/default/deployments', nginx)
    const pendingRequests = Promise.all([send('GET', '/api/v1/pods'), send('GET', '/api/v1/nodes')])
    cluster.fault({ type: 'kill', processId: 'kube-scheduler@controlplane' })
    await pendingRequests
    expect(await runThroughConsole(console, 'worker-1', ['systemctl', 'restart', 'kubelet'])).toEqual({
      exit: 0,
      lost: false,
    })
    await new Promise((resolve) => setTimeout(resolve, 300))
    await send('DELETE', '/apis/apps/v1/namespaces/default/deployments/nginx-deployment')
    await new Promise((resolve) => setTimeout(resolve, 100))
    etcd.close()
    await Promise.all([edge.close(), console.close()])
    agent.destroy()
    cluster.pacer.stop()
    await new Promise((resolve) => setTimeout(resolve, 50))
    expect(statuses).toEqual([201, 200, 200, 200])
    const liveRun = live.fingerprint()
    const recorded = JSON.parse(JSON.stringify(cluster.kernel.inputs.recorded)) as RecordedInput[]
    expect(recorded.map((input) => input.label)).toEqual(expect.arrayContaining(['apiserver', 'fault', 'console']))

    const again = createLab({ seed: 21, digest: true })
    stopTester(again)
    again.cluster.boot()
    replayRun(again.cluster, recorded)
    await again.cluster.kernel.runUntil(Infinity, liveRun.executed)
    expect(again.traceDigest()).toBe(liveRun.digest)
  })
})

/** A booted lab that receives only recorded inputs. */
async function withoutTester(seed: number): Promise<SimulatedLab> {
  const lab = createLab({ seed, digest: true })
  stopTester(lab)
  lab.cluster.boot()
  await lab.cluster.kernel.runFor(30_000)
  return lab
}

function stopTester(lab: SimulatedLab): void {
  lab.cluster.machines.get('controlplane')!.process('tester')!.crash()
}
