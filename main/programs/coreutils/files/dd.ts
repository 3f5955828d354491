import { FileError } from '../../../node/file-error.ts'
import { openPath } from '../../../node/runtime/processes/open-path.ts'
import { humanSize, sizeOf, readOptions } from '../../lib/options.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { fail, isBusybox, usageError } from '../../lib/distribution.ts'
import { printError } from '../../lib/text-input.ts'
import { isSharedZeros } from '../../../node/runtime/files/zeros.ts'
import { refusal, checkValue } from '../../lib/option-scan.ts'
import { ddOptions } from './options.ts'

const known = new Set([
  'if',
  'of',
  'bs',
  'ibs',
  'obs',
  'count',
  'skip',
  'seek',
  'conv',
  'status',
  'iflag',
  'oflag',
  'cbs',
  'iseek',
  'oseek',
])
/** The flags that work change only caching and blocking, which a simulated file does not have. */
const fileFlags = {
  simulated: 'direct dsync sync fullblock nocache noatime noctty binary text',
  notSimulated: 'append count_bytes skip_bytes seek_bytes directory nofollow nolinks nonblock cio',
}
const listedValues = {
  conv: {
    simulated: 'notrunc lcase ucase fsync fdatasync noerror',
    notSimulated: 'ascii ebcdic ibm block unblock sparse swab sync excl nocreat',
  },
  iflag: fileFlags,
  oflag: fileFlags,
  status: { simulated: 'none noxfer progress' },
}

export const dd: Program = async (context) => {
  const busybox = isBusybox(context)
  const given = new Map<string, string>()
  for (const word of (await readOptions(context, ddOptions)).operands) {
    const name = word.slice(0, word.indexOf('='))
    if (!word.includes('=') || !known.has(name)) return usageError(context, `unrecognized operand '${word}'`)
    given.set(name, word.slice(word.indexOf('=') + 1))
  }
  for (const name of ['cbs', 'iseek', 'oseek']) if (given.has(name)) throw refusal(context, `${name}=`)
  for (const [name, values] of Object.entries(listedValues))
    for (const value of given.get(name)?.split(',') ?? []) await checkValue(context, name, value, values)
  const sizes = { bs: 512, count: Infinity, skip: 0, seek: 0 }
  for (const name of ['bs', 'count', 'skip', 'seek'] as const) {
    const text = given.get(name) ?? (name === 'bs' ? (given.get('ibs') ?? given.get('obs')) : undefined)
    if (text === undefined) continue
    sizes[name] = text.split('x').reduce((product, part) => product * sizeOf(part), 1)
    if (Number.isNaN(sizes[name]) || (name === 'bs' && sizes.bs === 0))
      return fail(context, `invalid number: '${text}'`, `invalid number '${text}'`)
  }
  const conversions = new Set((given.get('conv') ?? '').split(','))
  const open = async (path: string, mode: 'read' | 'write' | 'read-write'): Promise<ReturnType<typeof openPath>> => {
    try {
      return openPath(context, path, mode)
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      return fail(context, `failed to open '${path}': ${error.message}`, `can't open '${path}': ${error.message}`)
    }
  }
  const from = given.get('if')
  const to = given.get('of')
  const input = from === undefined ? context.descriptors[0] : await open(from, 'read')
  const output =
    to === undefined
      ? context.descriptors[1]
      : await open(to, conversions.has('notrunc') || sizes.seek > 0 ? 'read-write' : 'write')
  if (sizes.seek > 0 && output?.seekable) {
    const inode = context.files.find(context.path(to ?? ''))
    if (inode?.kind === 'file' && !conversions.has('notrunc')) inode.truncate(sizes.seek * sizes.bs)
    for (let left = sizes.seek * sizes.bs; left > 0;) {
      const passed = await output.read(left)
      await context.work(0.05)
      if (!passed) break
      left -= passed.length
    }
  }
  for (let left = sizes.skip * sizes.bs; left > 0 && input;) {
    const passed = await input.read(Math.min(left, 1_048_576))
    await context.work(0.05)
    if (!passed) break
    left -= passed.length
  }
  const startedAt = context.clock.now()
  let total = 0
  let blocks = 0
  let pending = 0
  let full = false
  while (blocks < sizes.count && input) {
    let bytes = await input.read(sizes.bs - pending)
    if (!bytes) break
    if (conversions.has('ucase') || conversions.has('lcase')) {
      const upper = conversions.has('ucase')
      bytes = bytes.map((byte) =>
        upper && byte >= 97 && byte <= 122 ? byte - 32 : !upper && byte >= 65 && byte <= 90 ? byte + 32 : byte,
      )
    }
    try {
      const room = output?.write(bytes)
      if (room) await room
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      await printError(context, `error writing '${to ?? 'standard output'}': ${error.message}`)
      full = true
      break
    }
    const pause = context.work(
      0.01 + bytes.length / 800_000,
      0.01 + (isSharedZeros(bytes) ? 0 : bytes.length / 200_000),
    )
    if (pause) await pause
    total += bytes.length
    pending += bytes.length
    if (pending >= sizes.bs) {
      blocks++
      pending = 0
    }
  }
  if (given.get('status') === 'none') return full ? 1 : 0
  const seconds = Math.max(0.000001, (context.clock.now() - startedAt) / 1000)
  const counts = `${full ? blocks + 1 : blocks}+${pending > 0 ? 1 : 0} records in\n${blocks}+${pending > 0 ? 1 : 0} records out\n`
  if (given.get('status') === 'noxfer') await context.stderr.write(counts)
  else if (busybox)
    await context.stderr.write(
      `${counts}${total} bytes (${humanSize(total)}B) copied, ${seconds.toFixed(6)} seconds, ${humanSize(total / seconds)}B/s\n`,
    )
  else {
    const metric = (value: number, units: readonly string[], base: number): string => {
      let step = 0
      while (value >= base && step < units.length - 1) {
        value /= base
        step++
      }
      return `${value < 10 && step > 0 ? value.toFixed(1) : Math.round(value)} ${units[step]}`
    }
    const decimal = total >= 1000 ? `, ${metric(total, ['B', 'kB', 'MB', 'GB'], 1000)}` : ''
    const binary = total >= 1024 ? `, ${metric(total, ['B', 'KiB', 'MiB', 'GiB'], 1024)}` : ''
    await context.stderr.write(
      `${counts}${total} byte${total === 1 ? '' : 's'}${decimal === '' ? '' : ` (${decimal.slice(2)}${binary})`} copied, ${Number(seconds.toPrecision(6))} s, ${metric(total / seconds, ['B', 'kB', 'MB', 'GB'], 1000)}/s\n`,
    )
  }
  return full ? 1 : 0
}
