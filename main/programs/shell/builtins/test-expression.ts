import { FileError } from '../../../node/file-error.ts'
import type { Inode } from '../../../node/runtime/files/inode.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { refusal, ShellError } from '../shell-error.ts'
import type { AccessBit } from '../../../node/runtime/files/denial.ts'
import { ifReadable } from '../../../node/runtime/files/config-file.ts'

/** The file and string tests of `test`, `[` and `[[`. */

/** Answers bash's `-v`, `-o` and `-R`. */
export type ShellTests = (operator: string, operand: string) => boolean

export function inodeAt(context: ProcessContext, path: string, followLast = true): Inode | undefined {
  try {
    const inode = path === '' ? undefined : context.files.find(context.path(path), followLast || path.endsWith('/'))
    return path.endsWith('/') && inode?.kind !== 'directory' ? undefined : inode
  } catch (error) {
    if (error instanceof FileError) return undefined
    throw error
  }
}

export function unaryTest(
  context: ProcessContext,
  operator: string,
  operand: string,
  shellTests?: ShellTests,
): boolean {
  const { files } = context
  const find = (followLast = true): Inode | undefined => inodeAt(context, operand, followLast)
  const allows = (bit: AccessBit): boolean => {
    const isAllowed = operand !== '' && !!ifReadable(() => files.access(context.path(operand), bit))
    if (!isAllowed) context.refusals?.failsOnLast()
    return isAllowed
  }
  // Asking the runtime records why a file is out of reach.
  const needed = (): Inode | undefined => find() ?? (context.refusals && void allows(4))
  switch (operator) {
    case '-n':
      return operand !== ''
    case '-z':
      return operand === ''
    case '-e':
    case '-a':
      return needed() !== undefined
    case '-f':
      return needed()?.kind === 'file'
    case '-d':
      return needed()?.kind === 'directory'
    case '-h':
    case '-L':
      return find(false)?.kind === 'link'
    case '-s': {
      const inode = needed()
      return inode?.kind === 'file' ? inode.size > 0 : inode?.kind === 'directory'
    }
    case '-r':
    case '-w':
    case '-x':
      return needed() !== undefined && allows(operator === '-r' ? 4 : operator === '-w' ? 2 : 1)
    case '-c':
      return find()?.kind === 'device' && !unaryTest(context, '-p', operand)
    case '-b':
      return find()?.kind === 'block'
    case '-S':
      return find()?.kind === 'socket'
    case '-u':
    case '-g':
    case '-k':
      return ((find()?.mode ?? 0) & { '-u': 0o4000, '-g': 0o2000, '-k': 0o1000 }[operator]) !== 0
    case '-p': {
      const inode = find()
      return inode?.kind === 'device' && inode.fifo
    }
    case '-t':
      return context.descriptors[Number(operand)]?.terminal !== undefined
    case '-v':
    case '-o':
    case '-R':
      return shellTests?.(operator, operand) ?? false
    case '-N':
      throw refusal('test -N')
    case '-O':
      return find()?.uid === context.userId
    case '-G':
      return find()?.gid === context.groupId
    default:
      throw new ShellError(`${operator}: unary operator expected`)
  }
}

const unaryOperators: ReadonlySet<string> = new Set(
  '-n -z -e -f -d -h -L -s -r -w -x -c -b -p -S -g -u -k -t -O -G'.split(' '),
)
const bashOperators: ReadonlySet<string> = new Set(['-a', '-o', '-v', '-R', '-N'])
export const binaryOperators: ReadonlySet<string> = new Set(
  '= == != < > -eq -ne -lt -le -gt -ge -nt -ot -ef'.split(' '),
)

export const numberComparisons: Readonly<Record<string, (a: bigint, b: bigint) => boolean>> = {
  '-eq': (a, b) => a === b,
  '-ne': (a, b) => a !== b,
  '-lt': (a, b) => a < b,
  '-le': (a, b) => a <= b,
  '-gt': (a, b) => a > b,
  '-ge': (a, b) => a >= b,
}

export function binaryTest(context: ProcessContext, left: string, operator: string, right: string): boolean {
  switch (operator) {
    case '=':
    case '==':
      return left === right
    case '!=':
      return left !== right
    case '<':
      return left < right
    case '>':
      return left > right
    case '-nt':
    case '-ot':
    case '-ef': {
      const a = inodeAt(context, left)
      const b = inodeAt(context, right)
      if (operator === '-ef')
        return a !== undefined && b !== undefined && context.files.isSameFile(context.path(left), context.path(right))
      const newer = (a?.mtime ?? -1) - (b?.mtime ?? -1)
      return operator === '-nt' ? newer > 0 : newer < 0
    }
    default:
      return numberComparisons[operator]?.(integerOf(left), integerOf(right)) ?? false
  }
}

function integerOf(text: string): bigint {
  if (!/^\s*[+-]?\d{1,40}\s*$/.test(text) || BigInt(text) !== BigInt.asIntN(64, BigInt(text)))
    throw new ShellError(text === '' ? 'out of range' : `${text}: bad number`)
  return BigInt(text)
}

/**
 * Evaluates the arguments of `test`, without the closing bracket. Throws ShellError if they are malformed. With
 * `posix`, as in dash, `==` is not an operator.
 */
export function testArguments(
  context: ProcessContext,
  words: readonly string[],
  shellTests?: ShellTests,
  posix = false,
): boolean {
  const isUnary = (word = ''): boolean =>
    unaryOperators.has(word) || (shellTests !== undefined && bashOperators.has(word))
  const isBinary = (word = ''): boolean => binaryOperators.has(word) && !(posix && word === '==')
  let at = 0
  const orList = (): boolean => {
    let value = andList()
    while (words[at] === '-o') {
      at++
      const right = andList()
      value = value || right
    }
    return value
  }
  const andList = (): boolean => {
    let value = negation()
    while (words[at] === '-a') {
      at++
      const right = negation()
      value = value && right
    }
    return value
  }
  const negation = (): boolean => {
    if (words[at] === '!' && at + 1 < words.length) {
      at++
      return !negation()
    }
    return primary()
  }
  const primary = (): boolean => {
    const first = words[at]
    if (first === undefined) throw new ShellError('argument expected')
    const operator = words[at + 1]
    if (operator !== undefined && isBinary(operator) && at + 2 < words.length) {
      const right = words[at + 2]!
      at += 3
      return binaryTest(context, first, operator, right)
    }
    if (first === '(' && words.length > at + 2) {
      at++
      const value = orList()
      if (words[at] !== ')') throw new ShellError('closing paren expected')
      at++
      return value
    }
    if (isUnary(first) && at + 1 < words.length) {
      at += 2
      return unaryTest(context, first, words[at - 1]!, shellTests)
    }
    at++
    return first !== ''
  }
  if (words.length === 0) return false
  // POSIX defines how up to four arguments are parsed by their count.
  const [first = '', second = '', third = ''] = words
  const rest = (end?: number): boolean => testArguments(context, words.slice(1, end), shellTests, posix)
  if (words.length === 1) return first !== ''
  if (words.length === 3 && isBinary(second)) return binaryTest(context, first, second, third)
  if (words.length === 3 && second === '-a') return first !== '' && third !== ''
  if (words.length === 3 && second === '-o') return first !== '' || third !== ''
  if (words.length <= 4 && first === '!') return !rest()
  if (words.length === 2) {
    if (!isUnary(first)) throw new ShellError(`${first}: unary operator expected`)
    return unaryTest(context, first, second, shellTests)
  }
  if (words.length <= 4 && first === '(' && words.at(-1) === ')') return rest(-1)
  const value = orList()
  if (at < words.length) throw new ShellError(`${words[at]}: unknown operand`)
  return value
}
