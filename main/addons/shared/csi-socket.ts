import { callCsi, RpcError, type RpcService } from '../../api/contracts/csi.ts'
import type { CommandLine } from '../../api/machinery/command-line.ts'
import { klog } from '../../programs/lib/go-log.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'

/** Converts `unix:///csi/csi.sock` or `unix:/csi/csi.sock` to a file path. */
function socketPath(address: string): string {
  return address.replace(/^unix:(\/\/)?/, '')
}

/** gRPC status code names, indexed by code. */
const codes = [
  'OK',
  'Canceled',
  'Unknown',
  'InvalidArgument',
  'DeadlineExceeded',
  'NotFound',
  'AlreadyExists',
  'PermissionDenied',
  'ResourceExhausted',
  'FailedPrecondition',
  'Aborted',
  'OutOfRange',
  'Unimplemented',
  'Internal',
  'Unavailable',
]

function fullMethod(method: string): string {
  const part = method.startsWith('Node') ? 'Node' : /^(?:GetPlugin|Probe)/.test(method) ? 'Identity' : 'Controller'
  return `/csi.v1.${part}/${method}`
}

/** Converts top-level field names to protobuf's snake_case. Nested values are unchanged. */
function protoFields(message: object): object {
  return Object.fromEntries(
    Object.entries(message).map(([name, value]: [string, unknown]) => [
      name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`),
      value,
    ]),
  )
}

/** Writes every call to the log as sig-storage's drivers do with -v=5. */
function logged(context: ProcessContext, service: RpcService): RpcService {
  const log = (method: string, request: object, response: object | undefined, error: unknown): void => {
    if (method === 'Probe') return
    const failure = error instanceof RpcError ? { code: codes.indexOf(error.code), message: error.description } : null
    const text = {
      Method: fullMethod(method),
      Request: protoFields(request),
      Response: response ? protoFields(response) : null,
      Error: error instanceof Error ? error.message : '',
      FullError: failure,
    }
    void klog(context, 'server.go:121', `gRPCCall: ${JSON.stringify(text)}`)
  }
  return async (method, request) => {
    try {
      const response = await service(method, request)
      log(method, request, response, undefined)
      return response
    } catch (error) {
      log(method, request, undefined, error)
      throw error
    }
  }
}

/** Serves a CSI driver on the socket given by `--endpoint`. With `-v=5`, logs every call. */
export function serveDriver(context: ProcessContext, flags: CommandLine, service: RpcService): void {
  serveCsi(
    context,
    socketPath(flags.text('endpoint') ?? 'unix:///csi/csi.sock'),
    flags.number('v', 0) >= 3 ? logged(context, service) : service,
  )
}

/** Serves RPCs on a Unix socket until the process exits. Calls still in flight then fail with Unavailable. */
export function serveCsi(context: ProcessContext, path: string, service: RpcService): void {
  const waiting = new Set<(error: Error) => void>()
  // Remove a stale socket left by an earlier process.
  if (context.files.find(path, false)) context.files.remove(path)
  const stop = context.files.listen(
    path,
    (method, request) =>
      new Promise((resolve, reject) => {
        waiting.add(reject)
        void service(method, request)
          .then(resolve, reject)
          .finally(() => waiting.delete(reject))
      }),
  )
  context.scope.onClose(() => {
    stop()
    for (const reject of waiting) reject(new RpcError('Unavailable', 'error reading from server: EOF'))
  })
}

const retryMs = 1_000

/**
 * Waits until the driver responds on its socket, as CSI sidecars do. Returns the driver's name and a client that opens
 * a new connection for each call.
 */
export async function connectToDriver(
  context: ProcessContext,
  flags: CommandLine,
): Promise<{ readonly driver: string; readonly service: RpcService }> {
  const path = socketPath(flags.text('csi-address') ?? '/run/csi/socket')
  const service: RpcService = async (method, request) => context.files.dial(path)(method, request)
  for (;;) {
    try {
      const { name } = await callCsi(service, 'GetPluginInfo', {})
      await callCsi(service, 'Probe', {})
      return { driver: name, service }
    } catch (error) {
      if (!(error instanceof RpcError)) throw error
      await context.stderr.write(`Still connecting to unix://${path}\n`)
      await context.sleep(retryMs)
    }
  }
}
