/** Values that are valid, but are stored as something other than what the user meant. */
import { canonicalQuantity, floatOf, parseQuantity } from '../../../api/machinery/quantity.ts'
import { useOf } from '../../../api/machinery/flags/reading.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { fieldAt, type Leaf } from '../../objects/field-path.ts'
import { code, didYouMean, listOf } from '../base/advice.ts'
import type { Write } from '../base/scene.ts'
import { firstOf } from '../base/first-of.ts'
import { writtenLeaves, type WriteMistake, type WriteRule } from './write-rule.ts'

/** No container runs in less, and no volume is smaller. */
const bytesMin = 65_536
/** Few machines have more, and in millicores it is a usual amount. */
const coresMax = 200
const amountParents = /^(?:requests|limits|hard|capacity|default|defaultRequest|min|max)$/

function wrongAmount({ path, value }: Leaf, argv: readonly string[], kind: string): WriteMistake | undefined {
  const key = String(path.at(-1))
  const isAmount = amountParents.test(String(path.at(-2))) || key === 'sizeLimit'
  const quantity = isAmount && typeof value !== 'boolean' ? parseQuantity(value) : undefined
  const amount = quantity ? floatOf(quantity) : 0
  if (amount <= 0) return undefined
  // The API server stores `0.5` as `500m`.
  const pattern = new RegExp(`(?<=${key.replace(/\W/g, '.')}"?\\s*[=:]\\s*"?)[\\d.]+[a-zA-Z]*`, 'g')
  const isIt = (text: string): boolean =>
    parseQuantity(text) !== undefined && canonicalQuantity(text) === canonicalQuantity(String(value))
  const typed = argv.flatMap((word) => word.match(pattern) ?? []).find(isIt) ?? String(value)
  const number = typed.replace(/[a-z]+$/i, '')
  const mistake = (text: Prose, meant: string): WriteMistake => ({
    topic: 'syntax',
    text,
    path,
    argv: argv.map((word) => word.replace(pattern, (each) => (each === typed ? meant : each))),
  })
  if (/(?:^|\.)cpu$/.test(key)) {
    if (amount < (kind === 'ResourceQuota' || kind === 'Node' ? 1e6 : coresMax)) return undefined
    const millis = amount < 1e6 ? `${amount}m` : `${number}m`
    const text = prose`${code(`${key}: ${typed}`)} means ${amount.toLocaleString('en-US')} whole CPUs. For thousandths of a CPU, write ${code(millis)}`
    return mistake(text, millis)
  }
  if (
    !/(?:memory|storage|^sizeLimit)$/.test(key) ||
    amount >= bytesMin ||
    (/[kK]i?$/.test(typed) && amount % 1_000 !== 0)
  )
    return undefined
  const isMilli = typed.endsWith('m')
  const count = isMilli ? Number(number) : amount
  const meant = `${count}${count < (key.endsWith('memory') ? 16 : 128) && !isMilli ? 'Gi' : 'Mi'}`
  const why = isMilli ? prose`${code('m')} means thousandths` : 'it has no unit'
  return mistake(prose`${code(`${key}: ${typed}`)} is ${amount} bytes, because ${why}. ${didYouMean(meant)}`, meant)
}

/** As decimal numbers, these are permissions that no one wants. */
const octalModes: readonly unknown[] = [400, 440, 444, 500]

function decimalMode({ path, value }: Leaf): WriteMistake | undefined {
  if (!/^(?:defaultMode|mode)$/.test(String(path.at(-1))) || !octalModes.includes(value)) return undefined
  const text = prose`${code(String(value))} is read as a decimal number, which gives the permissions ${code(`0${Number(value).toString(8)}`)}. Write ${code(`0${value}`)} in YAML, or ${code(parseInt(String(value), 8))} in JSON`
  return { topic: 'syntax', text, path }
}

/** Finds a quantity or a file mode in the wrong unit, in what kubectl or Helm has written. */
export function wrongUnit(write: Write, { argv }: { readonly argv: readonly string[] }): WriteMistake | undefined {
  if (!write.resource.builtIn) return undefined
  return firstOf(writtenLeaves(write), (leaf) => wrongAmount(leaf, argv, write.resource.kind) ?? decimalMode(leaf))
}

interface Setting extends Leaf {
  readonly key: string
  readonly value: string
}

/** Lists the keys of a ConfigMap or Secret, the variables and the annotations that a write has set. */
function settingsOf(write: Write): Setting[] {
  return writtenLeaves(write).flatMap(({ path, value }) => {
    const [key, text] = [String(path.at(-1)), String(value)]
    if (path.length === 2 && path[0] === 'data')
      return { path, key, value: write.resource.kind === 'Secret' ? (decoded(text) ?? '') : text }
    if (path.at(-2) === 'annotations') return { path, key, value: text }
    const isVariable = key === 'value' && path.at(-3) === 'env'
    return isVariable ? { path, key: String(fieldAt(write.after, path.with(-1, 'name'))), value: text } : []
  })
}

const isBase64 = (text: string): boolean => /^[A-Za-z\d+/]+={0,2}$/.test(text) && text.length % 4 === 0
/** Decodes base64 to one character for each byte. */
const decoded = (text: string): string | undefined => (isBase64(text) ? atob(text) : undefined)

/** Finds several pairs in one word, for a flag or an argument that takes one. */
export const joinedPairs: WriteRule = (write, run) =>
  firstOf(settingsOf(write), ({ path, key, value }) => {
    const pairs = `${key}=${value}`.split(',')
    const keys = pairs.map((pair) => /^([\w./-]+)=[^=\s]*$/.exec(pair)?.[1] ?? '')
    const at = run.argv.findIndex((word) => word.replace(/^--[\w-]+=/, '') === `${key}=${value}`)
    // In `DSN=db,port=5432`, the later names are unlike the first, and part of its value.
    const isAlike = keys.every((each) => each !== '' && /[a-z]/.test(each) === /[a-z]/.test(key))
    if (pairs.length < 2 || !isAlike || at < 0) return undefined
    const use = run.flags.find(({ index, length }) => index + length - 1 === at)
    const flag = use?.flag && `--${use.flag.name}`
    const argv = run.argv.toSpliced(
      use?.index ?? at,
      use?.length ?? 1,
      ...pairs.map((pair) => (flag ? `${flag}=${pair}` : pair)),
    )
    const remedy = flag ? prose`Give each pair its own ${code(flag)}` : 'Separate the pairs with spaces'
    return {
      topic: 'syntax',
      text: prose`only ${code(key)} was set, and ${listOf(keys.slice(1))} became part of its value. ${remedy}`,
      path,
      argv,
    }
  })

export const keptQuotes: WriteRule = (write, run) => {
  const quoted = useOf(run, 'from-env-file') && settingsOf(write).find(({ value }) => /^(["']).*\1$/.test(value))
  if (!quoted) return undefined
  const text = prose`${code('--from-env-file')} stored the quotes as part of the value of ${code(quoted.key)}. Remove the quotes from the file`
  return { topic: 'syntax', text }
}

/** Finds a file that `--from-file` should not have stored whole: the object's own manifest, or a word with a newline. */
export const wholeFile: WriteRule = (write, run) =>
  firstOf(useOf(run, 'from-file') ? settingsOf(write) : [], ({ path, key, value }): WriteMistake | undefined => {
    const { kind } = write.resource
    if (path[0] !== 'data') return undefined
    if (/^apiVersion: v1$/m.test(value) && value.split('\n').includes(`kind: ${kind}`))
      return {
        topic: 'syntax',
        text: prose`${code(key)} is itself the manifest of a ${kind}, but it was stored as a single value. To create the object that it describes, use ${code('kubectl apply -f')}`,
      }
    const isCredential = /(?:user(?:name)?|pass(?:word)?|token|secret)(?:\.txt)?$/i.test(key)
    // A line of htpasswd, JSON or settings is read as a file, and may end in a newline.
    const word = isCredential ? /^[!-~]+\r?\n$/ : /^[\w!@#$%^&*+/.-]+=*\r?\n$/
    if (kind !== 'Secret' || !word.test(value)) return undefined
    return {
      topic: 'syntax',
      text: prose`the value of ${code(key)} includes the newline at the end of its file. Write the file with ${code('echo -n')}, which adds no newline`,
    }
  })

/** Checks that `value` decodes to `inner` by more than chance. The shorter it is, the more it must look like base64. */
function isEncodedWord(value: string, inner: string): boolean {
  // `user:password` in base64 is a header's value.
  if (!/^[\w!@#$%&*.-]+$/.test(inner)) return false
  if (inner.length >= 5) return true
  if (value.endsWith('=')) return [btoa(inner), btoa(`${inner}\n`)].includes(value)
  return /^(?:[a-z]+|\d+)$/.test(inner) && /.[A-Z]|\d[a-z]/.test(value)
}

/** Finds a Secret's value that was encoded twice, not at all, or with the newline of `echo`. */
export const wrongEncoding: WriteRule = (write, run) => {
  const { type = 'Opaque' } = write.after as { readonly type?: string }
  if (
    write.resource.kind !== 'Secret' ||
    !/^(?:Opaque|.*basic-auth)$/.test(type) ||
    useOf(run, 'from-file') ||
    useOf(run, 'kustomize')
  )
    return undefined
  const given = [...run.argv, ...run.manifests.flatMap(({ lines }) => lines)].join('\n')
  return firstOf(settingsOf(write), ({ path, key, value }): WriteMistake | undefined => {
    if (path[0] !== 'data' || key.includes('.')) return undefined
    const stored = String(fieldAt(write.after, path))
    const mistake = (text: Prose, argv?: readonly string[]): WriteMistake => ({
      topic: 'syntax',
      text: prose`the value of ${code(key)} ${text}`,
      path,
      argv,
    })
    if (given.includes(stored) && /^[!-~]{1,80}\n$/.test(value))
      return mistake(
        prose`ends in a newline, which ${code('echo')} adds. Encode the value with ${code('echo -n')} instead`,
      )
    if (given.includes(stored) && /^[A-Za-z][a-z]{3,}\d*$/.test(stored) && /[^ -~\n]/.test(value))
      return mistake(
        prose`was decoded as base64, but it looks like plain text. Encode it, or put it under ${code('stringData')}`,
      )
    const inner = decoded(value)?.replace(/\n$/, '')
    if (!given.includes(value) || !inner || !isEncodedWord(value, inner)) return undefined
    return mistake(
      'was already in base64, so it is now encoded twice. Give the value as plain text',
      run.argv.map((word) => (word.endsWith(`${key}=${value}`) ? word.slice(0, -value.length) + inner : word)),
    )
  })
}
