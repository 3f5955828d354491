import { encodeBytes } from '../../../kernel/byte-text.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { md5, sha1 } from '../../lib/digest.ts'
import { usageError } from '../../lib/distribution.ts'
import { readOptions } from '../../lib/options.ts'
import { uuidgenOptions } from './options.ts'

const help = `Usage: uuidgen [options]
Print a new UUID.

  -r, --random           from random numbers (the default)
  -t, --time             from the time
  -n, --namespace UUID   from a name in this namespace, or in @dns, @url, @oid or @x500
  -N, --name NAME        that name
  -m, --md5              hash the name with MD5
  -s, --sha1             hash the name with SHA-1
`

/** The predefined namespace UUIDs of RFC 9562, section 6.6. */
const namespaces = new Map(
  Object.entries({ '@dns': 0, '@url': 1, '@oid': 2, '@x500': 4 }).map(([name, digit]) => [
    name,
    `6ba7b81${digit}-9dad-11d1-80b4-00c04fd430c8`,
  ]),
)
/** Milliseconds from the UUID epoch (1582-10-15) to the Unix epoch. */
const gregorianMs = 12_219_292_800_000n

function formatted(hex: string, version: number): string {
  const variant = ((parseInt(hex[16]!, 16) & 3) | 8).toString(16)
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-${version}${hex.slice(13, 16)}-${variant}${hex.slice(17, 20)}-${hex.slice(20, 32)}`
}

export const uuidgen: Program = async (context) => {
  const options = await readOptions(context, uuidgenOptions)
  const { flags, values } = options
  let uuid = context.random.uuid()
  if (flags.has('h') || flags.has('V')) uuid = flags.has('h') ? help.trimEnd() : 'uuidgen from util-linux 2.38.1'
  else if ([...'nNms'].some((flag) => flags.has(flag))) {
    const [given, name] = [values.get('n'), values.get('N')]
    if (given === undefined || name === undefined || !(flags.has('m') || flags.has('s')))
      return usageError(context, '--namespace, --name and one of --md5 and --sha1 must be used together')
    const namespace = namespaces.get(given) ?? given
    if (!/^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i.test(namespace))
      return usageError(context, `invalid uuid for namespace: '${given}'`)
    const bytes = Uint8Array.from([
      ...namespace.match(/\w\w/g)!.map((pair) => parseInt(pair, 16)),
      ...encodeBytes(name),
    ])
    uuid = flags.has('m') ? formatted(md5(bytes), 3) : formatted(sha1(bytes), 5)
  } else if (flags.has('t')) {
    const time = ((BigInt(Math.floor(context.clock.now())) + gregorianMs) * 10_000n).toString(16).padStart(16, '0')
    uuid = formatted(time.slice(8) + time.slice(4, 8) + time.slice(0, 4) + uuid.slice(19).replace('-', ''), 1)
  }
  await context.stdout.write(`${uuid}\n`)
  return 0
}
