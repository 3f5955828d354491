/** Starts the real etcd and kube-apiserver from PATH, on loopback and in a temporary folder. */
import { spawn } from 'node:child_process'
import { createPrivateKey, randomUUID } from 'node:crypto'
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { Agent, request } from 'node:https'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createPki, issueClientCertificate, kubeconfigText } from '../../main/control-plane/apiserver/pki/pki.node.ts'
import { freePorts } from './free-port.ts'
import { until } from './until.ts'

export interface RealControlPlaneOptions {
  readonly scheduler?: boolean
  readonly controllerManager?: boolean
  /** Logs the metadata of every request to `auditLog`. */
  readonly audit?: boolean
  /** Token users and their groups. They have no rights until RBAC grants some. */
  readonly users?: Readonly<Record<string, readonly string[]>>
  readonly apiserverFlags?: readonly string[]
}

export interface RealControlPlane {
  readonly server: string
  readonly folder: string
  readonly auditLog: string
  /** The kubeconfig file and the TLS credentials of the user `admin`, in system:masters. */
  readonly kubeconfig: string
  readonly credentials: { readonly ca: string; readonly cert: string; readonly key: string }
  readonly users: Readonly<Record<string, { readonly token: string; readonly kubeconfig: string }>>
  pids(): number[]
  /** Sends JSON as `admin`; a PATCH is a merge patch. Rejects on an error status. */
  call<Result = unknown>(method: string, path: string, body?: object): Promise<Result>
  stopApiserver(): Promise<void>
  /** Starts a stopped API server again on the same port. */
  startApiserver(): Promise<void>
  /** Stops every process and removes the folder. */
  stop(): Promise<void>
}

const startTimeoutMs = 120_000

interface Daemon {
  readonly pid: number | undefined
  /** Why the process exited, once it has. */
  failure?: string
  kill(): Promise<void>
}

function startDaemon(folder: string, program: string, flags: readonly string[]): Daemon {
  const log = join(folder, `${program}.log`)
  const output = openSync(log, 'a')
  const child = spawn(program, flags, { cwd: folder, stdio: ['ignore', output, output] })
  closeSync(output)
  const kill = (): boolean => child.pid !== undefined && child.kill('SIGKILL')
  process.once('exit', kill)
  const ended = new Promise<string>((resolve) => {
    child.once('error', ({ message }) => resolve(`${message}; put conda-forge's etcd and kubernetes-server on PATH`))
    child.once('exit', () => resolve(`${program} exited:\n${readFileSync(log, 'utf8').slice(-2_000)}`))
  }).then((failure) => {
    daemon.failure = failure
    process.off('exit', kill)
  })
  const daemon: Daemon = {
    pid: child.pid,
    kill() {
      kill()
      return ended
    },
  }
  return daemon
}

/** Resolves when the API server is ready and the optional components hold their leader leases. */
export async function startRealControlPlane(options: RealControlPlaneOptions = {}): Promise<RealControlPlane> {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-real-'))
  const file = (name: string, text: string): string => {
    writeFileSync(join(folder, name), text, { mode: 0o600 })
    return join(folder, name)
  }
  const [port, ...etcdPorts] = await freePorts(3)
  const [etcdUrl, peerUrl] = etcdPorts.map((etcdPort) => `http://127.0.0.1:${etcdPort}`)
  const server = `https://127.0.0.1:${port}`
  const now = Date.now()
  const pki = createPki({ now })
  const ca = pki.ca.certificate
  const superuser = (user: string) => {
    const client = issueClientCertificate(pki.ca, { commonName: user, organizations: ['system:masters'], now })
    return { ...client, kubeconfig: file(`${randomUUID()}.conf`, kubeconfigText({ server, ca, user, client })) }
  }
  const admin = superuser('admin')
  const credentials = { ca, cert: admin.certificate, key: admin.key }
  const users: Record<string, { token: string; kubeconfig: string }> = {}
  let tokens = ''
  for (const [user, groups] of Object.entries(options.users ?? {})) {
    const token = randomUUID()
    users[user] = { token, kubeconfig: file(`${randomUUID()}.conf`, kubeconfigText({ server, ca, user, token })) }
    tokens += `${token},${user},${user}${groups.length > 0 ? `,"${groups.join()}"` : ''}\n`
  }
  // kube-apiserver derives no public key from PKCS #8.
  const sec1Key = createPrivateKey(pki.tokenKey).export({ type: 'sec1', format: 'pem' }).toString()
  const [caFile, tokenKey, auditLog] = [file('ca.crt', ca), file('sa.key', sec1Key), file('audit.log', '')]
  const auditPolicy = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{ level: Metadata }]\n'

  const agent = new Agent({ keepAlive: true, ...credentials })
  const call = <Result>(method: string, path: string, body?: object): Promise<Result> =>
    new Promise((resolve, reject) => {
      const headers = { 'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json' }
      const sent = request(server + path, { method, headers, agent }, (response) => {
        let text = ''
        response.setEncoding('utf8').on('error', reject)
        response.on('data', (chunk: string) => (text += chunk))
        response.on('end', () => {
          if (response.statusCode! >= 400) reject(new Error(`${method} ${path}: ${response.statusCode} ${text}`))
          else resolve((response.headers['content-type']?.includes('json') ? JSON.parse(text) : text) as Result)
        })
      })
      sent.on('error', reject).end(body && JSON.stringify(body))
    })

  const daemons = new Map<string, Daemon>()
  const start = (program: string, flags: string[]): void => {
    daemons.set(program, startDaemon(folder, program, flags))
  }
  async function waitFor(path: string): Promise<unknown> {
    let response: unknown
    let lastError: unknown
    const responds = async (): Promise<boolean> => {
      for (const { failure } of daemons.values()) if (failure) throw new Error(failure)
      try {
        response = await call('GET', path)
        return true
      } catch (error) {
        lastError = error
        return false
      }
    }
    await until(() => `GET ${path} (${String(lastError)})`, startTimeoutMs, responds)
    return response
  }
  async function startApiserver(): Promise<void> {
    start('kube-apiserver', [
      `--etcd-servers=${etcdUrl}`,
      '--bind-address=127.0.0.1',
      '--advertise-address=127.0.0.1',
      // Endpoints may not contain a loopback address.
      '--endpoint-reconciler-type=none',
      `--secure-port=${port}`,
      `--tls-cert-file=${file('server.crt', pki.server.certificate)}`,
      `--tls-private-key-file=${file('server.key', pki.server.key)}`,
      `--client-ca-file=${caFile}`,
      `--token-auth-file=${file('tokens.csv', tokens)}`,
      '--authorization-mode=Node,RBAC',
      `--service-account-issuer=${server}`,
      `--service-account-key-file=${tokenKey}`,
      `--service-account-signing-key-file=${tokenKey}`,
      '--service-cluster-ip-range=10.96.0.0/16',
      ...(options.audit
        ? [`--audit-policy-file=${file('audit.yaml', auditPolicy)}`, `--audit-log-path=${auditLog}`]
        : []),
      ...(options.apiserverFlags ?? []),
    ])
    await waitFor('/readyz')
    await waitFor('/api/v1/namespaces/default')
  }
  async function startComponent(program: string, ...flags: string[]): Promise<void> {
    // Long leases let the component outlive a restart of the API server.
    const lease = ['--leader-elect-lease-duration=10m', '--leader-elect-renew-deadline=9m']
    start(program, [`--kubeconfig=${superuser(`system:${program}`).kubeconfig}`, '--secure-port=0', ...lease, ...flags])
    await waitFor(`/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/${program}`)
  }
  async function stopApiserver(): Promise<void> {
    await daemons.get('kube-apiserver')?.kill()
    daemons.delete('kube-apiserver')
    agent.destroy()
  }
  async function stop(): Promise<void> {
    await Promise.all([...daemons.values()].map((daemon) => daemon.kill()))
    agent.destroy()
    rmSync(folder, { recursive: true, force: true })
  }

  try {
    start('etcd', [
      `--data-dir=${join(folder, 'etcd')}`,
      `--listen-client-urls=${etcdUrl}`,
      `--advertise-client-urls=${etcdUrl}`,
      `--listen-peer-urls=${peerUrl}`,
      `--initial-advertise-peer-urls=${peerUrl}`,
      `--initial-cluster=default=${peerUrl}`,
    ])
    await startApiserver()
    if (options.scheduler) await startComponent('kube-scheduler')
    if (options.controllerManager)
      await startComponent(
        'kube-controller-manager',
        `--root-ca-file=${caFile}`,
        `--service-account-private-key-file=${tokenKey}`,
        `--flex-volume-plugin-dir=${join(folder, 'flex')}`,
      )
  } catch (error) {
    await stop()
    throw error
  }
  const pids = (): number[] => [...daemons.values()].map(({ pid }) => pid!)
  const { kubeconfig } = admin
  return { server, folder, auditLog, kubeconfig, credentials, users, pids, call, startApiserver, stopApiserver, stop }
}
