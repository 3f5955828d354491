import { findUser } from '../../node/runtime/files/accounts.ts'
import { listenBytes, type ByteStream } from '../network/byte-stream.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { bindAll, portNumber } from '../network/bind.ts'
import { readOptions, sizeOf } from '../lib/options.ts'
import { serversManual, startRefused } from './directive-table.ts'
import { isListed, missingCommand } from './missing-command.ts'
import { memcachedMissingCommands, memcachedOptions, memcachedTuning } from './options.ts'

interface Item {
  readonly flags: string
  readonly data: string
  /** Expiry time in milliseconds since the epoch; Infinity if the item never expires. */
  readonly until: number
  readonly unique: number
}

/** memcached: the text protocol, with data kept only in memory. */
export const memcached: Program = async (context) => {
  const version = (context.settings as { readonly version?: string } | undefined)?.version ?? '1.6.39'
  const { flags, values, all } = await readOptions(context, memcachedOptions)
  const valueOf = (letter: string): string | undefined => values.get(letter)?.trim()
  if ((valueOf('c') ?? '1024') !== '1024') context.notSimulated('memcached -c', 'it has no effect', serversManual)
  if (flags.has('V')) {
    await context.stdout.write(`memcached ${version}\n`)
    return 0
  }
  if (context.userId === 0) {
    const name = valueOf('u')
    const user = name === undefined ? undefined : findUser(context.files, name)
    if (!user || !context.setUser(user)) {
      const problem = user ? `failed to assume identity of user ${name}` : `can't find the user ${name} to switch to`
      await context.stderr.write(`${name === undefined ? "must add '-u root' to start as root" : problem}\n`)
      return name === undefined ? 64 : user ? 71 : 67
    }
  }
  if (Number(valueOf('U') ?? 0) !== 0) throw startRefused('memcached over UDP')
  if (valueOf('B') === 'binary') throw startRefused("memcached's binary protocol")
  for (const [name = ''] of (all.get('o') ?? []).flatMap((list) =>
    list.split(',').map((each) => each.trim().split('=')),
  )) {
    if (/^(?:ssl_|ext_|proxy_|idle_timeout$)/.test(name)) throw startRefused(`memcached -o ${name}`)
    if (isListed(memcachedTuning, name)) continue
    await context.stderr.write(`Illegal suboption "${name}"\n`)
    return 1
  }
  const valueMax = sizeOf(valueOf('I') ?? '1m')
  if (!(valueMax >= 1024)) {
    await context.stderr.write('Item max size cannot be less than 1024 bytes.\n')
    return 64
  }
  const portText = valueOf('p') ?? '11211'
  const port = portNumber(portText)
  if (port === undefined) {
    await context.stderr.write(`ERROR: Invalid port number ${portText}.\n`)
    return 64
  }
  context.useMemory(4 * 1_048_576)
  const limitMiB = Number(valueOf('m') ?? 64)
  const cache = new Cache(context, version, limitMiB * 1_048_576, valueMax)
  const hosts = (all.get('l') ?? []).flatMap((list) => list.trim().split(','))
  for (const entry of hosts.length > 0 ? hosts : ['*']) {
    const [, host = entry, own] = /^([^:]+):(\d+)$/.exec(entry) ?? []
    const at = Number(own ?? port)
    const failure = bindAll(context, [host], at, (address) =>
      listenBytes(context, at, (stream) => void cache.serve(stream), address),
    )
    if (!failure) continue
    const call = { EADDRINUSE: '', EADDRNOTAVAIL: 'bind()', ENOTFOUND: 'getaddrinfo()' }[failure.code]
    const where = hosts.length > 0 ? `one of interface(s) ${hosts.join(',')}` : `TCP port ${port}`
    await context.stderr.write(
      `${call && `${call}: ${failure.message}\n`}failed to listen on ${where}: ${failure.message}\n`,
    )
    return 71
  }
  if (context.argv.some((word) => word.startsWith('-vv')))
    await context.stderr.write('<23 server listening (auto-negotiate)\n')
  await context.untilSignal('TERM', 'INT')
  return 0
}

class Cache {
  readonly #context: ProcessContext
  readonly #version: string
  readonly #limitBytes: number
  readonly #valueMax: number
  readonly #items = new Map<string, Item>()
  readonly #counts = { cmd_get: 0, cmd_set: 0, get_hits: 0, get_misses: 0, total_connections: 0, curr_connections: 0 }
  #last = 0

  constructor(context: ProcessContext, version: string, limitBytes: number, valueMax: number) {
    this.#valueMax = valueMax
    this.#context = context
    this.#version = version
    this.#limitBytes = limitBytes
  }

  async serve(stream: ByteStream): Promise<void> {
    this.#counts.total_connections++
    this.#counts.curr_connections++
    let pending = ''
    for (let bytes = await stream.read(); bytes; bytes = await stream.read()) {
      pending += Array.from(bytes, (byte) => String.fromCharCode(byte)).join('')
      for (let end = pending.indexOf('\n'); end >= 0; end = pending.indexOf('\n')) {
        const words = pending.slice(0, end).trimEnd().split(' ')
        const length = ['set', 'add', 'replace', 'append', 'prepend', 'cas'].includes(words[0]!) ? Number(words[4]) : -1
        // A storage command is followed by a data block of the declared length. Wait until all of it has arrived.
        if (length >= 0 && pending.length < end + 1 + length + 1) break
        const data = length < 0 ? '' : pending.slice(end + 1, end + 1 + length)
        pending = pending.slice(end + 1 + Math.max(0, length))
        if (length >= 0) pending = pending.replace(/^\r?\n/, '')
        if (words[0] === 'quit') return stream.close()
        const answer = length > this.#valueMax ? 'SERVER_ERROR object too large for cache' : this.#answer(words, data)
        if (answer !== '' && words.at(-1) !== 'noreply')
          stream.write(Uint8Array.from(`${answer}\r\n`, (letter) => letter.charCodeAt(0)))
      }
    }
    this.#counts.curr_connections--
    stream.close()
  }

  #find(key: string): Item | undefined {
    const item = this.#items.get(key)
    if (!item || item.until > this.#context.clock.now()) return item
    this.#items.delete(key)
    return undefined
  }

  #answer([command = '', key = '', ...rest]: readonly string[], data: string): string {
    const item = this.#find(key)
    switch (command) {
      case 'get':
      case 'gets':
        return this.#values([key, ...rest], command === 'gets')
      case 'set':
        return this.#store(key, rest, data)
      case 'add':
        return item ? 'NOT_STORED' : this.#store(key, rest, data)
      case 'replace':
        return item ? this.#store(key, rest, data) : 'NOT_STORED'
      case 'append':
      case 'prepend':
        return item
          ? this.#store(key, [item.flags, rest[1]!], command === 'append' ? item.data + data : data + item.data)
          : 'NOT_STORED'
      case 'cas':
        return !item ? 'NOT_FOUND' : item.unique === Number(rest[3]) ? this.#store(key, rest, data) : 'EXISTS'
      case 'incr':
      case 'decr': {
        if (!item) return 'NOT_FOUND'
        if (!/^\d+$/.test(item.data)) return 'CLIENT_ERROR cannot increment or decrement non-numeric value'
        const next = BigInt(item.data) + (command === 'incr' ? 1n : -1n) * BigInt(rest[0] ?? '0')
        const text = String(next < 0n ? 0n : next)
        this.#items.set(key, { ...item, data: text, unique: ++this.#last })
        return text
      }
      case 'touch':
        if (item) this.#items.set(key, { ...item, until: this.#until(rest[0]) })
        return item ? 'TOUCHED' : 'NOT_FOUND'
      case 'delete':
        return this.#items.delete(key) && item ? 'DELETED' : 'NOT_FOUND'
      case 'flush_all':
        this.#items.clear()
        return 'OK'
      case 'version':
        return `VERSION ${this.#version}`
      case 'stats':
        return key === '' ? this.#stats() : this.#missing(`stats ${key}`)
      default:
        return isListed(memcachedMissingCommands, command) ? this.#missing(command) : 'ERROR'
    }
  }

  #missing(command: string): string {
    return `SERVER_ERROR ${missingCommand(this.#context, `the memcached command ${command}`)}`
  }

  #values(keys: readonly string[], unique: boolean): string {
    const found = keys.flatMap((key) => {
      const item = this.#find(key)
      this.#counts.cmd_get++
      this.#counts[item ? 'get_hits' : 'get_misses']++
      return item ? [`VALUE ${key} ${item.flags} ${item.data.length}${unique ? ` ${item.unique}` : ''}`, item.data] : []
    })
    return [...found, 'END'].join('\r\n')
  }

  #store(key: string, [flags = '0', seconds]: readonly string[], data: string): string {
    this.#counts.cmd_set++
    this.#items.delete(key)
    this.#items.set(key, { flags, data, until: this.#until(seconds), unique: ++this.#last })
    let size = this.#size()
    // Evict the oldest items until the data fits the memory limit.
    for (const [
      oldest,
      {
        data: { length },
      },
    ] of this.#items) {
      if (size <= this.#limitBytes) break
      this.#items.delete(oldest)
      size -= length
    }
    this.#context.useMemory(4 * 1_048_576, size)
    return 'STORED'
  }

  #until(seconds = '0'): number {
    const given = Number(seconds)
    if (given === 0) return Infinity
    // memcached treats an expiration time above 30 days as a Unix timestamp, not as a duration.
    return given > 2_592_000 ? given * 1000 : this.#context.clock.now() + given * 1000
  }

  #size(): number {
    let size = 0
    for (const { data } of this.#items.values()) size += data.length
    return size
  }

  #stats(): string {
    const now = this.#context.clock.now()
    const stats = {
      pid: this.#context.pid,
      uptime: Math.floor((now - this.#context.containerStartedAt) / 1000),
      time: Math.floor(now / 1000),
      version: this.#version,
      ...this.#counts,
      curr_items: this.#items.size,
      bytes: this.#size(),
      limit_maxbytes: this.#limitBytes,
    }
    return [...Object.entries(stats).map(([name, value]) => `STAT ${name} ${value}`), 'END'].join('\r\n')
  }
}
