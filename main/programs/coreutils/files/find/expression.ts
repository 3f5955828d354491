import { fail } from '../../../lib/distribution.ts'
import { actions } from './actions.ts'
import type { Arguments, Primary } from './arguments.ts'
import { options } from './options.ts'
import { predicates } from './predicates.ts'
import type { Predicate, Search } from './search.ts'
import { refusal } from '../../../lib/option-scan.ts'

/** The primaries of BusyBox's find. GNU's has all that are simulated, and those of `notSimulated`. */
const ofBusybox = new Set(
  `! ( -not -follow -xdev -depth -mindepth -maxdepth -print -print0 -prune -quit -delete -empty -exec -ok -executable
  -name -iname -path -wholename -ipath -regex -type -perm -mtime -atime -ctime -mmin -amin -cmin -newer -inum -samefile
  -user -group -size -links`.split(/\s+/),
)
const notSimulated =
  /^-(daystart|files0-from|context|fstype|i?lname|used|fprint[f0]?|fls|[ac]newer|newer[aBcm][aBcmt]|D|O\d+)$/

const negation: Primary = async (_word, args, search) => {
  const inner = await parsePrimary(args, search)
  return async (candidate) => !(await inner(candidate))
}

const group: Primary = async (_word, args, search) => {
  const inner = await parseExpression(args, search)
  if (args.next() !== ')')
    return fail(
      search.context,
      "invalid expression; I was expecting to find a ')' somewhere but did not see one.",
      "unpaired '('",
    )
  return inner
}

const unknown: Primary = async (word, _args, { context }) =>
  fail(
    context,
    word.startsWith('-') ? `unknown predicate \`${word}'` : `paths must precede expression: \`${word}'`,
    `unrecognized: ${word}`,
  )

const primaries: ReadonlyMap<string, Primary> = new Map([
  ['!', negation],
  ['-not', negation],
  ['(', group],
  ...predicates,
  ...options,
  ...actions,
])

function parsePrimary(args: Arguments, search: Search): Promise<Predicate> {
  const word = args.next() ?? ''
  const primary = search.busybox && !ofBusybox.has(word) ? undefined : primaries.get(word)
  if (!primary && !search.busybox && notSimulated.test(word)) throw refusal(search.context, word)
  return Promise.resolve((primary ?? unknown)(word, args, search))
}

async function parseConjunction(args: Arguments, search: Search): Promise<Predicate> {
  let left = await parsePrimary(args, search)
  while (![undefined, '-o', '-or', ')', ','].includes(args.peek())) {
    if (args.peek() === '-a' || args.peek() === '-and') args.next()
    const [first, second] = [left, await parsePrimary(args, search)]
    left = async (candidate) => (await first(candidate)) && (await second(candidate))
  }
  return left
}

async function parseDisjunction(args: Arguments, search: Search): Promise<Predicate> {
  let left = await parseConjunction(args, search)
  while (args.peek() === '-o' || args.peek() === '-or') {
    args.next()
    const [first, second] = [left, await parseConjunction(args, search)]
    left = async (candidate) => (await first(candidate)) || (await second(candidate))
  }
  return left
}

/** Parses find's expression into one predicate, and records its options in `search`. Exits the program on an error. */
export async function parseExpression(args: Arguments, search: Search): Promise<Predicate> {
  let left = await parseDisjunction(args, search)
  while (args.peek() === ',' && !search.busybox) {
    args.next()
    const [first, second] = [left, await parseDisjunction(args, search)]
    left = async (candidate) => {
      await first(candidate)
      return second(candidate)
    }
  }
  return left
}
