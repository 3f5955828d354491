// Runs jq (WebAssembly) in a worker thread, each time in a new instance. Its system calls go to the simulated process
// (jq.ts), so it sees the node's files, environment and clock, and never the host's.
const { parentPort, receiveMessageOnPort, workerData } = process.getBuiltinModule('worker_threads')
const load = process.getBuiltinModule('module').createRequire(workerData.from)

const flushBytes = 16384
/** A thread whose run needed more is ended, which frees the memory at once. */
const reusableBytes = 32 * 1024 ** 2
const fileTypes = { terminal: 2, regular: 4 }
const errorNumbers = { EACCES: 2, EIO: 29, EISDIR: 31, ELOOP: 32, ENOENT: 44, ENOTDIR: 54 }
// A browser brings the compiled module, and its own way to wait (site/engines/jq.ts).
let { compiled } = workerData
const { receive = blockUntilReply } = workerData
let memory
let wake
let replies = 0
let now = 0
let output = []
let outputBytes = 0

Date.now = () => now
Date.prototype.getTimezoneOffset = () => 0

const heap = () => Buffer.from(memory.buffer)

/** Sends a request with the buffered output. */
function post(request) {
  const written = output.map(({ fd, parts }) => ({ fd, bytes: new Uint8Array(Buffer.concat(parts)) }))
  output = []
  outputBytes = 0
  parentPort.postMessage({ value: { ...request, output: written } })
}

function blockUntilReply() {
  while (Atomics.load(wake, 0) === replies) Atomics.wait(wake, 0, replies)
  replies++
  return receiveMessageOnPort(parentPort).message
}

function call(request) {
  post(request)
  const reply = receive()
  now = reply.now
  return reply
}

/** The buffers of an iovec array. */
function buffersAt(address, count) {
  const bytes = heap()
  return Array.from({ length: count }, (_, index) => {
    const start = bytes.readUInt32LE(address + index * 8)
    return bytes.subarray(start, start + bytes.readUInt32LE(address + index * 8 + 4))
  })
}

/** Replacements for Emscripten's imports, by function name. */
function systemCalls(original, { env, terminals }) {
  const unread = new Map()
  const variables = env.map((pair) => Buffer.from(`${pair}\0`))
  return {
    ___syscall_openat(_directory, path) {
      const { fd, error } = call({ type: 'open', path: heap().toString('utf8', path, heap().indexOf(0, path)) })
      return fd ?? -(errorNumbers[error] ?? errorNumbers.EIO)
    },
    ___syscall_fstat64: (_fd, result) => original.___syscall_fstat64(0, result),
    ___syscall_fcntl64: () => 0,
    _fd_close: () => 0,
    _fd_fdstat_get(fd, result) {
      heap().fill(0, result, result + 24)[result] = terminals[fd] ? fileTypes.terminal : fileTypes.regular
      return 0
    },
    _fd_read(fd, vectors, count, result) {
      const bytes = unread.get(fd)?.length ? unread.get(fd) : (call({ type: 'read', fd }).bytes ?? new Uint8Array())
      let length = 0
      for (const buffer of buffersAt(vectors, count)) {
        const part = bytes.subarray(length, length + buffer.length)
        buffer.set(part)
        length += part.length
      }
      unread.set(fd, bytes.subarray(length))
      heap().writeUInt32LE(length, result)
      return 0
    },
    _fd_write(fd, vectors, count, result) {
      const bytes = Buffer.concat(buffersAt(vectors, count))
      if (output.at(-1)?.fd !== fd) output.push({ fd, parts: [] })
      output.at(-1).parts.push(bytes)
      outputBytes += bytes.length
      if (outputBytes >= flushBytes) call({ type: 'flush' })
      heap().writeUInt32LE(bytes.length, result)
      return 0
    },
    _environ_sizes_get(count, size) {
      heap().writeUInt32LE(variables.length, count)
      heap().writeUInt32LE(Buffer.concat(variables).length, size)
      return 0
    },
    _environ_get(pointers, address) {
      for (const [index, variable] of variables.entries()) {
        heap().writeUInt32LE(address, pointers + index * 4)
        address += variable.copy(heap(), address)
      }
      return 0
    },
    _random_get(address, size) {
      heap().fill(1, address, address + size)
      return 0
    },
    __localtime_js: original.__gmtime_js,
    __mktime_js: original.__timegm_js,
  }
}

function instantiate(imports, start) {
  for (const table of Object.values(imports)) {
    const calls = systemCalls(Object.fromEntries(Object.values(table).map((each) => [each.name, each])), start)
    for (const [key, each] of Object.entries(table)) table[key] = calls[each.name] ?? each
  }
  compiled ??= new WebAssembly.Module(process.getBuiltinModule('fs').readFileSync(load.resolve('jq-wasm/jq.wasm')))
  const exported = { ...new WebAssembly.Instance(compiled, imports).exports }
  memory = Object.values(exported).find((each) => each instanceof WebAssembly.Memory)
  // The library appends arguments of its own. main, the only export with two parameters, gets the user's alone.
  const [name, main] = Object.entries(exported).find(([, each]) => typeof each === 'function' && each.length === 2)
  exported[name] = (_argc, argv) => main(start.args.length + 1, argv)
  return { exports: exported }
}

parentPort.on('message', async (start) => {
  wake = start.wake
  replies = 0
  const jq = await load('jq-wasm').loadJq({ instantiateWasm: (imports, done) => done(instantiate(imports, start)) })
  // Loading does not count towards the filter's time limit.
  call({ type: 'flush' })
  try {
    const code = jq.raw('', '.', [...start.args, '-M']).exitCode
    post({ type: 'exit', code, reusable: memory.buffer.byteLength <= reusableBytes })
  } catch (error) {
    post({ type: 'abort', reason: error.message })
  }
})
