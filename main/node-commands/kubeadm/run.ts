import type { ApiClient } from '../../api/client/contract.ts'
import { restClient } from '../../api/client/rest-client.ts'
import type { ConfigMap } from '../../api/generated/types.ts'
import { configMapKind } from '../../api/kinds/core/config/config-map.ts'
import type { ReportEvent } from '../../api/machinery/component-record.ts'
import { formatLogLine } from '../../api/machinery/logs/format.ts'
import { HttpClient, type HttpRequest, type HttpTransport } from '../../kernel/http.ts'
import type { LogLevel } from '../../kernel/journal.ts'
import type { Endpoint } from '../../kernel/network/connection.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { endpointOf, kubeconfigPem, loadKubeconfig, serverTrust } from '../../node/kubelet/config/credentials.ts'
import { nearestRelease, type Release } from '../../api/machinery/releases.ts'
import type { Flags } from './flags.ts'
import { kindFor } from '../../api/kinds/registry.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import { isNotFound } from '../../api/machinery/status-error.ts'
import { nullFile } from '../../node/runtime/processes/open-file.ts'
import { prompt } from '../../programs/lib/prompt.ts'
import { installedVersion } from '../packages/package-database.ts'
import type { TlsClient } from '../../kernel/tls.ts'
import { resolveHost } from '../host/etc-hosts.ts'
import type { KubeadmEnvironment } from './environment.ts'

export const adminConfPath = '/etc/kubernetes/admin.conf'

/** One invocation of kubeadm. */
export class Run {
  readonly context: ProcessContext
  readonly environment: KubeadmEnvironment
  readonly flags: Flags

  constructor(context: ProcessContext, environment: KubeadmEnvironment, flags: Flags) {
    this.context = context
    this.environment = environment
    this.flags = flags
  }

  get now(): number {
    return this.context.clock.now()
  }

  /** The version of the installed kubeadm package. */
  get version(): string {
    return installedVersion(this.context.files, 'kubeadm')
  }

  get release(): Release {
    return nearestRelease(this.version)
  }

  /** A copy in which a flag that was not given has a value. */
  withDefault(flag: string, value: string): Run {
    const texts = new Map([[flag, value], ...this.flags.texts])
    return new Run(this.context, this.environment, { ...this.flags, texts })
  }

  text(flag: string): string | undefined {
    return this.flags.texts.get(flag)
  }

  isSet(flag: string): boolean {
    return this.flags.texts.get(flag) === 'true'
  }

  list(flag: string): readonly string[] {
    return this.flags.lists.get(flag) ?? []
  }

  print(...lines: readonly string[]): Promise<void> {
    return this.context.stdout.write(lines.map((line) => `${line}\n`).join(''))
  }

  /** Says what real kubeadm does not. Like any note, the line cannot be redirected. */
  note(text: string): void {
    this.context.relayNote(`orrery: ${text.replace(/\p{Cc}+/gu, ' ')}`)
  }

  /** Tells the command's story what was done. A later report replaces it. */
  report(sentence: string): void {
    const { trace } = this.environment.host.kernel
    const event: ReportEvent = { name: 'command-report', sentence }
    trace.emit(trace.current, event)
  }

  warn(text: string): Promise<void> {
    return this.log('warning', text)
  }

  info(text: string): Promise<void> {
    return this.log('info', text)
  }

  /** Writes to standard error, with a klog header. */
  private log(level: LogLevel, text: string): Promise<void> {
    return this.context.stderr.write(`${formatLogLine('klog', { time: this.now, level, text }, this.context.pid)}\n`)
  }

  async confirm(prefix: string): Promise<void> {
    const answer = await prompt(this.context, `[${prefix}] Are you sure you want to proceed? [y/N]: `)
    if (!/^(y|yes)$/i.test(answer ?? ''))
      throw new Error(
        "error execution phase preflight: won't proceed; the user didn't answer (Y|y) in order to continue",
      )
  }

  read(path: string): string {
    if (!this.context.files.exists(path)) throw new Error(`open ${path}: no such file or directory`)
    return this.context.files.readText(path)
  }

  write(path: string, text: string, mode = 0o644): void {
    this.context.files.makeDirectory(path.slice(0, path.lastIndexOf('/')), { parents: true })
    this.context.files.write(path, text, { mode })
  }

  /** Checks that a port on this node accepts connections, and rejects if it does not. */
  async dial(port: number, address = '127.0.0.1'): Promise<void> {
    const connection = await this.context.stack.dial({ address, port })
    connection.close()
  }

  /** Runs crictl without output, and returns whether it succeeded. */
  async crictl(...words: string[]): Promise<boolean> {
    return (await this.context.spawn(['crictl', ...words], { files: [nullFile, nullFile, nullFile] }).wait()) === 0
  }

  async retry<T>(limitMs: number, failure: string, attempt: () => T | Promise<T>): Promise<T> {
    const deadline = this.now + limitMs
    for (;;) {
      try {
        return await attempt()
      } catch (cause) {
        if (this.now >= deadline) throw new Error(`${failure}: ${(cause as Error).message}`, { cause })
      }
      await this.context.sleep(500)
    }
  }

  /** Creates or updates objects of built-in kinds. */
  async apply(objects: readonly KubeObject[]): Promise<void> {
    const client = this.client()
    const options = { fieldManager: 'kubeadm' }
    for (const object of objects) {
      const kind = kindFor(object.apiVersion!.split('/').at(-2) ?? '', object.kind!)!
      const { name, namespace } = object.metadata
      await this.retry(60_000, `unable to create ${kind.kind} ${name}`, () =>
        client.patch(kind, name, namespace, 'merge', object, options).catch((error: unknown) => {
          if (!isNotFound(error)) throw error
          return client.create(kind, object, options)
        }),
      )
    }
  }

  /** An API client with a kubeconfig's credentials. Throws if the kubeconfig cannot be loaded. */
  client(path = this.text('kubeconfig') ?? adminConfPath): ApiClient {
    const { files } = this.context
    let found: ReturnType<typeof loadKubeconfig>
    try {
      found = loadKubeconfig(files, path)
    } catch (error) {
      throw new Error(`failed to load admin kubeconfig: ${(error as Error).message.replace(/^stat /, 'open ')}`)
    }
    const trust = serverTrust(files, found, () => this.now)
    const chain = kubeconfigPem(files, found, 'client-certificate')
    const { address, port } = endpointOf(found.server)
    const server = { address: resolveHost(this.context, address), port }
    return this.api(server, found.user.token, trust === 'plain' ? trust : { ...trust, chain })
  }

  /** An API client that uses the bearer token, or an anonymous client if there is none. */
  tokenClient(server: Endpoint, token?: string): ApiClient {
    return this.api(server, token)
  }

  private api(server: Endpoint, token: string | undefined, security?: TlsClient | 'plain'): ApiClient {
    const { stack, clock, scope } = this.context
    const host = { name: 'kubeadm', stack, clock, scope, kernel: this.environment.host.kernel }
    const client = new HttpClient(host, server, undefined, security)
    const signed = (request: HttpRequest): HttpRequest =>
      token === undefined ? request : { ...request, headers: { ...request.headers, authorization: `Bearer ${token}` } }
    const transport: HttpTransport = {
      request: (request, options) => client.request(signed(request), options),
      stream: (request, options) => client.stream(signed(request), options),
    }
    return restClient(transport, { userAgent: `kubeadm/${this.version} (linux/amd64) kubernetes` })
  }

  /** Reads the kubeadm-config ConfigMap, and prints kubeadm's messages about that. */
  async clusterConfiguration(prefix: string): Promise<ConfigMap> {
    await this.print(
      `[${prefix}] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...`,
      `[${prefix}] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.`,
    )
    return this.client().get(configMapKind, 'kubeadm-config', 'kube-system')
  }
}

/** Aligns cells like Go's tabwriter, with a minimum width of 10 and a padding of 3. An empty row starts a new table. */
export function columns(rows: readonly (readonly string[])[]): string[] {
  const lines: string[] = []
  let from = 0
  for (let to = 0; to <= rows.length; to++) {
    if (to < rows.length && rows[to]!.length > 0) continue
    const block = rows.slice(from, to)
    const widths = block.reduce<number[]>(
      (most, row) =>
        row
          .slice(0, -1)
          .reduce(
            (widest, cell, index) =>
              Object.assign([...widest], { [index]: Math.max(widest[index] ?? 10, cell.length + 3) }),
            most,
          ),
      [],
    )
    for (const row of block)
      lines.push(row.map((cell, index) => (index === row.length - 1 ? cell : cell.padEnd(widths[index]!))).join(''))
    if (to < rows.length) lines.push('')
    from = to + 1
  }
  return lines
}
