import { spawn } from 'node:child_process'
import type { TLSSocket } from 'node:tls'
import { createSocket } from 'node:dgram'
import { writeFileSync } from 'node:fs'
import { request } from 'node:https'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect } from 'vitest'
import { createPki } from '../../../main/control-plane/apiserver/pki/pki.node.ts'
import { realKubectl } from '../../parity/real-tools.ts'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { until } from '../../support/until.ts'
import { root, run, startLab, type LabProcess } from '../support/lab-process.ts'

const test = testThatNeeds('linux-x64')

/** Sends an HTTPS request with this server name to a host port. Returns the certificate's subject and the response. */
function httpsGet(port: number, servername: string, ca?: string): Promise<string> {
  return new Promise((resolve, reject) => {
    const httpsRequest = request(
      {
        host: '127.0.0.1',
        port,
        servername,
        headers: { host: servername },
        agent: false,
        ...(ca === undefined ? { rejectUnauthorized: false } : { ca }),
      },
      (response) => {
        const socket = response.socket as TLSSocket
        resolve(`${socket.getPeerCertificate().subject.CN} ${response.statusCode}`)
        response.destroy()
      },
    )
    httpsRequest.on('error', reject)
    httpsRequest.end()
  })
}

function askByDatagram(port: number, text: string): Promise<string> {
  return new Promise((resolve) => {
    const socket = createSocket('udp4')
    socket.on('message', (bytes) => {
      resolve(bytes.toString())
      socket.close()
    })
    socket.send(text, port, '127.0.0.1')
  })
}

describe('node ports on the host', { timeout: 60_000 }, () => {
  let lab: LabProcess
  const kubectl = async (line: string | readonly string[]): Promise<string> => {
    const { code, stdout, stderr } = await run(realKubectl(), typeof line === 'string' ? line.split(' ') : line, {
      KUBECONFIG: lab.facts.kubeconfig,
    })
    expect(code, `${stdout}\n${stderr}`).toBe(0)
    return stdout.trim()
  }
  const create = (object: object): Promise<string> => {
    const file = join(lab.home, 'object.json')
    writeFileSync(file, JSON.stringify(object))
    return kubectl(['create', '-f', file])
  }
  const nodePortOf = async (service: string, index = 0): Promise<number> =>
    Number(await kubectl(`get service ${service} -o jsonpath={.spec.ports[${index}].nodePort}`))

  beforeAll(async () => {
    lab = await startLab(['--headless', '--ephemeral', '--nodes', '1', '--speed', '10', '--seed', '4'])
    await kubectl(
      'create deployment web --image=registry.k8s.io/e2e-test-images/agnhost:2.63.0 -- /agnhost netexec --http-port=80 --udp-port=81',
    )
    await kubectl('rollout status deployment/web --timeout=30s')
  })
  afterAll(async () => {
    expect(await lab.stop()).toBe(0)
  })

  test('are served on 127.0.0.1, over TCP and UDP', async () => {
    const service = {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'web' },
      spec: {
        type: 'NodePort',
        selector: { app: 'web' },
        ports: [
          { name: 'http', port: 80 },
          { name: 'udp', port: 81, protocol: 'UDP' },
        ],
      },
    }
    await create(service)
    const [http, udp] = [await nodePortOf('web'), await nodePortOf('web', 1)]
    const hostname = (): Promise<string> =>
      fetch(`http://127.0.0.1:${http}/hostname`).then(
        (response) => response.text(),
        () => '',
      )
    await until('an answer', 10_000, async () => /^web-/.test(await hostname()))
    expect(await askByDatagram(udp, 'hostname')).toBe(await hostname())
    await kubectl('delete service web')
    await until('the host port closed', 10_000, async () => (await hostname()) === '')
  })

  test("serve TLS with the certificate from an Ingress's Secret", async () => {
    const { ca, server } = createPki({ now: Date.now(), names: ['shop.test'] })
    const secret = {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'shop' },
      type: 'kubernetes.io/tls',
      data: { 'tls.crt': btoa(server.certificate), 'tls.key': btoa(server.key) },
    }
    await kubectl(['apply', '-f', join(root, 'resources/manifests/ingress-nginx.yaml')])
    await create(secret)
    await kubectl('create service clusterip web --tcp=80')
    await kubectl(['create', 'ingress', 'shop', '--class=nginx', '--rule=shop.test/*=web:80,tls=shop'])
    await kubectl('-n ingress-nginx rollout status deployment --timeout=30s')
    const port = Number(
      await kubectl(
        '-n ingress-nginx get service ingress-nginx-controller -o jsonpath={.spec.ports[?(@.name=="https")].nodePort}',
      ),
    )
    await until(
      'the certificate',
      10_000,
      async () =>
        (await httpsGet(port, 'shop.test', ca.certificate).catch((error: Error) => error.message)) ===
        'kube-apiserver 200',
    )
    expect(await httpsGet(port, 'other.test')).toBe('Kubernetes Ingress Controller Fake Certificate 404')
    const forwarding = spawn(
      realKubectl(),
      '-n ingress-nginx port-forward deployment/ingress-nginx-controller :443'.split(' '),
      { env: { ...process.env, KUBECONFIG: lab.facts.kubeconfig } },
    )
    try {
      const forwarded = await new Promise<number>((resolve) =>
        forwarding.stdout.on('data', (text: Buffer) =>
          resolve(Number(/127\.0\.0\.1:(\d+)/.exec(text.toString())?.[1])),
        ),
      )
      expect(await httpsGet(forwarded, 'shop.test', ca.certificate)).toBe('kube-apiserver 200')
      await expect(httpsGet(forwarded, 'other.test', ca.certificate)).rejects.toThrow('certificate')
    } finally {
      forwarding.kill()
    }
  })
})
