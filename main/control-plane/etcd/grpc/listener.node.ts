import {
  Server,
  ServerCredentials,
  status as grpcStatus,
  type handleBidiStreamingCall,
  type handleUnaryCall,
  type MethodDefinition,
  type ServerDuplexStream,
} from '@grpc/grpc-js'
import { rpcMethods, type RpcName } from '../../../api/etcd/messages.ts'
import { encodeMessage } from '../../../api/etcd/protobuf.ts'
import { openGate, type OutputGate } from '../../../kernel/output-gate.ts'
import type { EtcdMaintenance } from '../callers.ts'
import { EtcdError, type EtcdClient } from '../client.ts'
import { notRunning, runCall, WatchStream, type EtcdInput } from './edge-calls.ts'

export interface EtcdListenerOptions {
  /** A client inside the simulation; undefined while none is available. */
  readonly client: () => (EtcdClient & EtcdMaintenance) | undefined
  /** Runs `run` inside the simulation, as a recorded input. */
  readonly enter: (label: 'etcd', data: EtcdInput, run: () => void) => void
  readonly gate?: OutputGate
  /** PEM. Clients must present a certificate signed by `ca`, as with kubeadm's etcd. */
  readonly tls: { readonly key: string; readonly cert: string; readonly ca: string }
  /** 0 or absent: any free port. */
  readonly port?: number
  /** Authorizes client certificates. Default: members of kubeadm:cluster-admins or system:masters. */
  readonly allows?: (certificate: { readonly commonName: string; readonly organizations: readonly string[] }) => boolean
}

export interface EtcdListener {
  readonly port: number
  close(): void
}

const codes: Readonly<Record<EtcdError['code'], grpcStatus>> = {
  compacted: grpcStatus.OUT_OF_RANGE,
  'future-revision': grpcStatus.OUT_OF_RANGE,
  'lease-not-found': grpcStatus.NOT_FOUND,
  'lease-exists': grpcStatus.FAILED_PRECONDITION,
  precondition: grpcStatus.FAILED_PRECONDITION,
  'member-not-found': grpcStatus.NOT_FOUND,
  'too-large': grpcStatus.INVALID_ARGUMENT,
  'no-space': grpcStatus.RESOURCE_EXHAUSTED,
  unavailable: grpcStatus.UNAVAILABLE,
  invalid: grpcStatus.INVALID_ARGUMENT,
  'duplicate-key': grpcStatus.INVALID_ARGUMENT,
  'key-not-found': grpcStatus.INVALID_ARGUMENT,
  'too-many-operations': grpcStatus.INVALID_ARGUMENT,
}

const adminGroups = ['kubeadm:cluster-admins', 'system:masters']

/** Serves the simulated etcd's v3 API over gRPC on 127.0.0.1, for etcdctl and any other client of etcd. */
export async function listenEtcd(options: EtcdListenerOptions): Promise<EtcdListener> {
  const server = new Server({ 'grpc.max_receive_message_length': 2 * 1024 * 1024 })
  const allows = options.allows ?? (({ organizations }) => organizations.some((group) => adminGroups.includes(group)))
  let nextStream = 1
  for (const methods of servicesOf()) {
    const definition: Record<string, MethodDefinition<Uint8Array, Uint8Array>> = {}
    const handlers: Record<
      string,
      handleUnaryCall<Uint8Array, Uint8Array> | handleBidiStreamingCall<Uint8Array, Uint8Array>
    > = {}
    for (const [name, method] of methods) {
      definition[method] = definitionOf(name)
      if (name === 'Watch/Watch')
        handlers[method] = (call: ServerDuplexStream<Uint8Array, Uint8Array>) =>
          permitted(call, allows) && watch(options, call, nextStream++)
      else if (name === 'Maintenance/Snapshot')
        handlers[method] = (call: ServerDuplexStream<Uint8Array, Uint8Array>) =>
          permitted(call, allows) && snapshot(options, call)
      else if (rpcMethods[name].streams)
        handlers[method] = (call: ServerDuplexStream<Uint8Array, Uint8Array>) =>
          permitted(call, allows) && eachMessage(options, name, call)
      else {
        handlers[method] = (call, callback) => {
          if (!allows(certificateOf(call))) return callback(forbidden)
          enterCall(
            options,
            name,
            call.request,
            (response) => callback(null, response),
            (error) => callback(error),
          )
        }
      }
    }
    server.addService(definition as never, handlers as never)
  }
  const { key, cert, ca } = options.tls
  const credentials = ServerCredentials.createSsl(
    Buffer.from(ca),
    [{ private_key: Buffer.from(key), cert_chain: Buffer.from(cert) }],
    true,
  )
  const port = await new Promise<number>((resolve, reject) =>
    server.bindAsync(`127.0.0.1:${options.port ?? 0}`, credentials, (error, bound) =>
      error ? reject(error) : resolve(bound),
    ),
  )
  return { port, close: () => server.forceShutdown() }
}

interface GrpcFailure {
  readonly code: grpcStatus
  readonly details: string
}

const forbidden: GrpcFailure = { code: grpcStatus.PERMISSION_DENIED, details: 'etcdserver: permission denied' }

function failureOf(error: unknown): GrpcFailure {
  if (!(error instanceof EtcdError))
    return { code: grpcStatus.INTERNAL, details: error instanceof Error ? error.message : String(error) }
  return {
    code: error.message === 'context deadline exceeded' ? grpcStatus.DEADLINE_EXCEEDED : codes[error.code],
    details: error.message,
  }
}

/** If `failed` is given, it is called instead of `send` when the host's disk refuses writes. */
function gated<T>(
  { gate = openGate }: EtcdListenerOptions,
  send: (value: T) => void,
  failed?: (failure: GrpcFailure) => void,
): (value: T) => void {
  return (value) => {
    let hasFailed = false
    const onBlocked = (message: string): void => {
      hasFailed = true
      failed?.(storageFailure(`${message}; this request may still take effect`))
    }
    gate(() => void (hasFailed || send(value)), failed && onBlocked)
  }
}

function storageFailure(message: string): GrpcFailure {
  return { code: grpcStatus.RESOURCE_EXHAUSTED, details: `the lab is ${message}` }
}

function enterCall(
  options: EtcdListenerOptions,
  method: RpcName,
  request: Uint8Array,
  done: (response: Uint8Array) => void,
  failed: (failure: GrpcFailure) => void,
): void {
  const blocked = options.gate?.blocked?.()
  if (blocked) return failed(storageFailure(blocked))
  options.enter('etcd', { type: 'call', method, request: toBase64(request) }, () => {
    const client = options.client()
    if (!client) return failed(failureOf(notRunning()))
    runCall(client, method, request).then(
      gated(options, done, failed),
      gated(options, (error: unknown) => failed(failureOf(error)), failed),
    )
  })
}

function eachMessage(
  options: EtcdListenerOptions,
  method: RpcName,
  call: ServerDuplexStream<Uint8Array, Uint8Array>,
): void {
  call.on('data', (request: Uint8Array) =>
    enterCall(
      options,
      method,
      request,
      (response) => void call.write(response),
      (failure) => call.destroy(failure as never),
    ),
  )
  call.on('end', () => call.end())
  call.on('error', () => {})
}

const snapshotChunkBytes = 32 * 1024

function snapshot(options: EtcdListenerOptions, call: ServerDuplexStream<Uint8Array, Uint8Array>): void {
  const method = 'Maintenance/Snapshot'
  const send = (bytes: Uint8Array): void => {
    for (let at = 0; at < bytes.length; at += snapshotChunkBytes) {
      const blob = bytes.subarray(at, at + snapshotChunkBytes)
      call.write(encodeMessage(rpcMethods[method].response, { remaining_bytes: bytes.length - at - blob.length, blob }))
    }
    call.end()
  }
  call.on('error', () => {})
  call.once('data', () =>
    options.enter('etcd', { type: 'call', method, request: '' }, () => {
      const taken = options.client()?.snapshot() ?? Promise.reject(notRunning())
      taken.then(
        gated(options, send, (failure) => call.emit('error', failure)),
        (error: unknown) => call.emit('error', failureOf(error)),
      )
    }),
  )
}

function watch(options: EtcdListenerOptions, call: ServerDuplexStream<Uint8Array, Uint8Array>, id: number): void {
  let stream: WatchStream | undefined
  call.on('data', (request: Uint8Array) => {
    options.enter('etcd', { type: 'watch', stream: id, request: toBase64(request) }, () => {
      const client = options.client()
      if (!client) return call.emit('error', failureOf(notRunning()))
      stream ??= new WatchStream(
        client,
        gated(options, (response: Uint8Array) => void (call.writable && call.write(response))),
        gated(options, (error: unknown) => void call.emit('error', failureOf(error))),
      )
      stream.receive(request)
    })
  })
  let over = false
  const finish = (): void => {
    if (over) return
    over = true
    options.enter('etcd', { type: 'watch-end', stream: id }, () => stream?.end())
  }
  call.on('end', () => {
    finish()
    call.end()
  })
  call.on('cancelled', finish)
  call.on('error', finish)
}

interface AuthenticatedCall {
  getAuthContext(): { readonly sslPeerCertificate?: { readonly subject: Readonly<Record<string, unknown>> } }
}

function permitted(
  call: ServerDuplexStream<Uint8Array, Uint8Array>,
  allows: NonNullable<EtcdListenerOptions['allows']>,
): boolean {
  if (allows(certificateOf(call))) return true
  call.emit('error', forbidden)
  return false
}

function certificateOf(call: unknown): { commonName: string; organizations: readonly string[] } {
  const subject = (call as AuthenticatedCall).getAuthContext().sslPeerCertificate?.subject ?? {}
  const organizations = subject['O']
  return {
    commonName: String(subject['CN'] ?? ''),
    organizations: organizations === undefined ? [] : [organizations].flat().map(String),
  }
}

function definitionOf(name: RpcName): MethodDefinition<Uint8Array, Uint8Array> {
  const same = (value: Uint8Array): Buffer => Buffer.from(value)
  const { path, streams } = rpcMethods[name]
  return {
    path,
    requestStream: streams,
    responseStream: streams,
    requestSerialize: same,
    requestDeserialize: (bytes) => new Uint8Array(bytes),
    responseSerialize: same,
    responseDeserialize: (bytes) => new Uint8Array(bytes),
  }
}

/** Each service's methods, as pairs of full and short name. */
function servicesOf(): [RpcName, string][][] {
  const services = new Map<string, [RpcName, string][]>()
  for (const name of Object.keys(rpcMethods) as RpcName[]) {
    const [service, method] = name.split('/') as [string, string]
    services.set(service, [...(services.get(service) ?? []), [name, method]])
  }
  return [...services.values()]
}

function toBase64(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('base64')
}
