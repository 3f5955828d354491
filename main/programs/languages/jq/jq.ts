import source from './engine.cjs?raw'
import type { HostThread } from '../../../kernel/host.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { FileError } from '../../../node/file-error.ts'
import type { ByteReader, ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { memoryRefusal } from '../../lib/engine-memory.ts'
import { printError, openInput } from '../../lib/text-input.ts'
import { threadReply } from '../../lib/thread-reply.ts'

/** Wall time that a filter may compute between two reads or writes. */
export const computeLimitMs = 3_000
const loadLimitMs = 30_000
/** Virtual time between two system calls. */
const stepMs = 5
const stepHostMs = 2
const loadHostMs = 40
/** A further concurrent jq process on a node fails, since each uses a host thread. */
const processLimit = 16
export const errorStatus = 5
const headBytes = 400

type Request = { readonly output: readonly { readonly fd: number; readonly bytes: Uint8Array }[] } & (
  | { readonly type: 'open'; readonly path: string }
  | { readonly type: 'read'; readonly fd: number }
  | { readonly type: 'flush' }
  | { readonly type: 'exit'; readonly code: number; readonly reusable: boolean }
  | { readonly type: 'abort'; readonly reason: string }
)

/** An idle thread kept for the next process, because starting one costs far more than a typical filter. */
let idleThread: HostThread | undefined

/** A node's jq: the real program in a worker thread, whose system calls this process serves. */
export function jq(): Program {
  let running = 0
  return async (context) => {
    if (running >= processLimit) {
      await printError(context, `error: a node runs at most ${processLimit} jq processes at once`)
      return errorStatus
    }
    running++
    context.scope.onClose(() => void running--)
    return serveSystemCalls(context)
  }
}

async function serveSystemCalls(context: ProcessContext): Promise<number> {
  const { kernel } = context.stack.network
  const thread = idleThread ?? kernel.thread(source, 'jq')
  idleThread = undefined
  let reusable = false
  context.scope.onClose(() => {
    if (reusable && !idleThread) idleThread = thread
    else thread.end()
  })
  // A browser has no shared memory, and its thread does not block.
  const wake = typeof SharedArrayBuffer === 'undefined' ? undefined : new Int32Array(new SharedArrayBuffer(4))
  const send = (message: object, limitMs: number): Promise<Request | Error> => {
    const next = thread.request({ ...message, now: context.clock.now() }, limitMs)
    return next.then(
      (request) => request as Request,
      (error: Error) => error,
    )
  }
  let head: string | undefined
  const input: ByteReader = {
    async read() {
      const bytes = await context.stdin.read()
      head ??= new TextDecoder().decode(bytes?.subarray(0, headBytes))
      return bytes
    },
  }
  const readers: (ByteReader | undefined)[] = [asUtf8(input), undefined, undefined]
  const env = [...context.env].map(([name, value]) => `${name}=${value}`)
  const terminals = [0, 1, 2].map((fd) => context.descriptors[fd]?.terminal !== undefined)
  let next = send({ args: context.argv.slice(1), env, terminals, wake }, loadLimitMs)
  kernel.hold(next)
  context.charge(0, loadHostMs)
  for (;;) {
    const request = await threadReply(context, next, stepMs)
    await context.work(0, stepHostMs)
    const refusal = memoryRefusal(context, request)
    if (refusal) throw refusal
    if (request instanceof NotSimulatedError) throw request
    if (request instanceof Error) return stopped(context, request.message)
    reusable = request.type === 'exit' && request.reusable
    for (const { fd, bytes } of request.output) await context.write(fd, bytes)
    if (request.type === 'exit') {
      if (request.code !== 0) notePlaceholderPage(context, head)
      return request.code
    }
    if (request.type === 'abort') return stopped(context, request.reason.replace(/^Aborted.*/s, 'aborted'))
    next = send(await replyTo(request, context, readers), computeLimitMs)
    if (!wake) continue
    Atomics.add(wake, 0, 1)
    Atomics.notify(wake, 0)
  }
}

/** Courses pipe their application's JSON to jq, whose parse error does not say that a placeholder answered. */
function notePlaceholderPage(context: ProcessContext, head = ''): void {
  const image = /^Placeholder for (\S+) on /.exec(head)?.[1]
  if (image)
    context.notSimulated(`the JSON of ${image}`, 'a placeholder answers with text, so leave out jq', {
      manual: 'images.md#placeholders',
      fatal: true,
    })
}

async function replyTo(
  request: Request,
  context: ProcessContext,
  readers: (ByteReader | undefined)[],
): Promise<object> {
  if (request.type === 'read') {
    let bytes = await readers[request.fd]?.read()
    while (bytes?.length === 0) bytes = await readers[request.fd]?.read()
    // Copy the bytes, because posting a view to the thread would send its whole underlying buffer.
    return { bytes: bytes && new Uint8Array(bytes) }
  }
  if (request.type !== 'open') return {}
  try {
    return { fd: readers.push(asUtf8(openInput(context, request.path))) - 1 }
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    return { error: error.code }
  }
}

/** jq reads only UTF-8, but Windows PowerShell saves redirected output as UTF-16. */
function asUtf8(reader: ByteReader): ByteReader {
  let first = true
  let decoder: InstanceType<typeof TextDecoder> | undefined
  return {
    async read() {
      const bytes = await reader.read()
      if (first && bytes?.[0] === 0xff && bytes[1] === 0xfe) decoder = new TextDecoder('utf-16le')
      if (first && bytes?.[0] === 0xfe && bytes[1] === 0xff) decoder = new TextDecoder('utf-16be')
      first = false
      return bytes && decoder ? new TextEncoder().encode(decoder.decode(bytes, { stream: true })) : bytes
    },
  }
}

async function stopped(context: ProcessContext, reason: string): Promise<number> {
  const limits = `${computeLimitMs / 1_000} s without input or output, 256 MiB of memory`
  await printError(context, `error: filter stopped: ${reason} (limits: ${limits})`)
  return errorStatus
}
