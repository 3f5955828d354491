import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { createServer as createHttpsServer } from 'node:https'
import { connect, type AddressInfo, type Server, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { builtInFile, builtInUrl } from '../../../main/cli/helm/repository/built-in.ts'
import type { Cluster } from '../../../main/cluster/cluster.ts'
import { listenHttps, type HttpsListener } from '../../../main/control-plane/apiserver/listener/listener.node.ts'
import { createPki } from '../../../main/control-plane/apiserver/pki/pki.node.ts'
import { windowSource } from '../../../main/cluster/external-input/external-inputs.ts'
import { runtimeState } from '../../../main/node/runtime/state.ts'

const chartsHost = new URL(builtInUrl).hostname
/** Where kubeadm keeps them, and where the lessons that build a cluster by hand do. */
const servingFiles = [
  ['/etc/kubernetes/pki/apiserver.key', '/etc/kubernetes/pki/apiserver.crt'],
  ['/etc/cluster/api.key', '/etc/cluster/api.crt'],
] as const
const portOf = (server: Server): number => (server.address() as AddressInfo).port

/**
 * The real tools' only way out: a proxy on loopback that leads to a cluster's API server and the built-in chart
 * repository, and refuses every other address. The tools can therefore use a node's kubeconfig as it is.
 */
export class Gateway {
  /** Called whenever bytes pass. */
  readonly listeners = new Set<() => void>()
  readonly #cluster: Cluster
  readonly #folder = mkdtempSync(join(tmpdir(), 'orrery-gateway-'))
  readonly #proxy = createServer((_, response) => response.writeHead(502).end())
  readonly #charts: Server
  readonly #sockets = new Set<Socket>()
  /** By serving certificate, which kubeadm may replace. */
  readonly #apiListeners = new Map<string, Promise<HttpsListener>>()

  private constructor(cluster: Cluster) {
    this.#cluster = cluster
    const { ca, server } = createPki({ now: Date.now(), names: [chartsHost] })
    writeFileSync(join(this.#folder, 'ca.crt'), ca.certificate)
    this.#charts = createHttpsServer({ key: server.key, cert: server.certificate }, (request, response) => {
      try {
        response.end(builtInFile(builtInUrl + request.url))
      } catch {
        response.writeHead(404).end()
      }
    })
    this.#proxy.on('connect', ({ url = '' }, client: Socket) => {
      this.#tunnel(url, client).catch(() => client.end('HTTP/1.1 502 Bad Gateway\r\n\r\n'))
    })
  }

  static async open(cluster: Cluster): Promise<Gateway> {
    const gateway = new Gateway(cluster)
    for (const server of [gateway.#proxy, gateway.#charts]) await once(server.listen(0, '127.0.0.1'), 'listening')
    return gateway
  }

  get variables(): Record<string, string> {
    const proxy = `http://127.0.0.1:${portOf(this.#proxy)}`
    return {
      HTTP_PROXY: proxy,
      HTTPS_PROXY: proxy,
      // Without a context, the tools would dial this computer's port 8080.
      KUBERNETES_MASTER: 'http://no-server.invalid',
      SSL_CERT_FILE: join(this.#folder, 'ca.crt'),
      KUBECACHEDIR: join(this.#folder, 'cache'),
    }
  }

  async close(): Promise<void> {
    for (const socket of this.#sockets) socket.destroy()
    for (const server of [this.#proxy, this.#charts]) server.close()
    for (const listener of this.#apiListeners.values()) await (await listener).close()
    rmSync(this.#folder, { recursive: true, force: true })
  }

  async #tunnel(address: string, client: Socket): Promise<void> {
    const hold = (socket: Socket): void => {
      this.#sockets.add(socket.setNoDelay())
      socket.on('error', () => socket.destroy()).on('close', () => this.#sockets.delete(socket))
    }
    hold(client)
    const port = address === `${chartsHost}:443` ? portOf(this.#charts) : await this.#apiPort(address)
    const server = connect(port, '127.0.0.1')
    hold(server)
    client.write('HTTP/1.1 200 OK\r\n\r\n')
    for (const [from, to] of [
      [client, server],
      [server, client],
    ] as const) {
      from.on('data', () => this.listeners.forEach((listener) => listener())).pipe(to)
      from.on('error', () => to.destroy())
    }
  }

  async #apiPort(address: string): Promise<number> {
    const { apiServers, machines, inputs, options } = this.#cluster
    const machine = machines.get(apiServers.machineFor(windowSource) ?? '')
    if (!machine || !address.endsWith(':6443')) throw new Error(`no route to ${address}`)
    const { files } = runtimeState(machine)
    const [key = '', cert = ''] = servingFiles.find(([path]) => files.exists(path))!.map((path) => files.readText(path))
    // As on the lab's port, the API server itself verifies what the lab's own CA did not sign.
    const tls = { key, cert, ca: options.caCertificate }
    const listener =
      this.#apiListeners.get(tls.cert) ??
      listenHttps({ handler: apiServers.handler, tls, port: 0, enter: (...input) => inputs.enter(...input) })
    this.#apiListeners.set(tls.cert, listener)
    return (await listener).port
  }
}
