import { encodeBytes } from '../../kernel/byte-text.ts'
import { readOptions } from '../lib/options.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import { isBusybox } from '../lib/distribution.ts'
import { printError, linesOf } from '../lib/text-input.ts'
import { edOptions } from './options.ts'
import { systemDialect } from '../lib/regexp/dialects.ts'
import { PatternError } from '../lib/regexp/nodes.ts'
import type { Pattern } from '../lib/regexp/pattern.ts'
import { posixPattern } from '../lib/regexp/posix.ts'

/** ed: the line editor, with its addresses and the commands a c d i j k m p n l s t w q Q e r f =. */
export const ed: Program = async (context) => {
  const options = await readOptions(context, edOptions)
  const busybox = isBusybox(context)
  const { stdout } = context
  let name = options.operands[0] ?? ''
  let lines: string[] = []
  let current = 0
  let changed = false
  let pattern: Pattern | undefined
  const compile = (source: string): Pattern | undefined => {
    try {
      return posixPattern(source, systemDialect(context, false), { utf8: true })
    } catch (error) {
      if (error instanceof PatternError) return undefined
      throw error
    }
  }
  const marks = new Map<string, string>()
  const size = (): number => encodeBytes(lines.map((line) => `${line}\n`).join('')).length
  const read = async (path: string, at: number): Promise<void> => {
    if (!context.files.exists(context.path(path))) {
      await printError(
        context,
        busybox ? `can't open '${path}': No such file or directory` : `${path}: No such file or directory`,
      )
      return
    }
    const text = context.files.readExact(context.path(path))
    const added = text === '' ? [] : text.replace(/\n$/, '').split('\n')
    lines.splice(at, 0, ...added)
    current = at + added.length
    if (!options.flags.has('s') || busybox) await stdout.write(`${encodeBytes(text).length}\n`)
  }
  if (name !== '') await read(name, 0)
  const input = linesOf(context.stdin)
  const next = async (): Promise<string | undefined> => {
    const line = await input.next()
    return line.done ? undefined : line.value.text
  }
  const body = async (): Promise<string[]> => {
    const text: string[] = []
    for (let line = await next(); line !== undefined && line !== '.'; line = await next()) text.push(line)
    return text
  }
  const reportBadCommand = (): Promise<void> => (busybox ? printError(context, 'bad command') : stdout.write('?\n'))
  const prompt = options.values.get('p')
  for (;;) {
    if (prompt !== undefined || (busybox && context.descriptors[0]?.terminal)) await stdout.write(prompt ?? ': ')
    const line = await next()
    if (line === undefined) return 0
    let rest = line.trim()
    const search = (text: string, step: 1 | -1): number => {
      if (text !== '') pattern = compile(text)
      for (let count = 1; count <= lines.length; count++) {
        const at = (((current - 1 + step * count) % lines.length) + lines.length) % lines.length
        if (pattern?.test(lines[at]!)) return at + 1
      }
      return NaN
    }
    const address = (): number | undefined => {
      const found = /^(?:(\d+)|([.$])|'([a-z])|\/((?:\\.|[^/\\])*)\/?|\?((?:\\.|[^?\\])*)\??)/.exec(rest)
      let at: number | undefined
      if (found) {
        rest = rest.slice(found[0].length)
        at =
          found[1] !== undefined
            ? Number(found[1])
            : found[2] === '.'
              ? current
              : found[2] === '$'
                ? lines.length
                : found[3] !== undefined
                  ? lines.indexOf(marks.get(found[3]) ?? '\0') + 1 || NaN
                  : found[4] !== undefined
                    ? search(found[4], 1)
                    : search(found[5]!, -1)
      }
      for (let shift = /^\s*([-+])(\d*)/.exec(rest); shift; shift = /^\s*([-+])(\d*)/.exec(rest)) {
        rest = rest.slice(shift[0].length)
        at = (at ?? current) + (shift[1] === '-' ? -1 : 1) * Number(shift[2] === '' ? 1 : shift[2])
      }
      return at
    }
    let from: number | undefined
    let to: number | undefined
    const everything = /^[%,](?!\d|\$)/.exec(rest)
    if (everything && !busybox) {
      ;[from, to] = [1, lines.length]
      rest = rest.slice(1)
    } else {
      from = to = address()
      while (/^[,;]/.test(rest)) {
        const mark = rest[0]
        rest = rest.slice(1)
        from = to ?? (mark === ';' ? current : 1)
        to = address() ?? (mark === ',' ? lines.length : from)
      }
    }
    const command = rest[0] ?? ''
    const argument = rest.slice(1).trim()
    const [first, last] = [from ?? current, to ?? current]
    const inside = first >= 1 && last <= lines.length && first <= last
    const needsLines = 'cdjklmnpst'.includes(command) && command !== ''
    if (
      Number.isNaN(first) ||
      Number.isNaN(last) ||
      first < 0 ||
      last > lines.length ||
      first > last ||
      (needsLines && !inside)
    ) {
      await reportBadCommand()
      continue
    }
    if (command === '') {
      const at = from === undefined ? current + 1 : last
      if (at < 1 || at > lines.length) await reportBadCommand()
      else {
        current = at
        await stdout.write(`${lines[at - 1]}\n`)
      }
    } else if (command === 'a' || command === 'i') {
      const text = await body()
      const at = command === 'a' ? last : Math.max(0, last - 1)
      lines.splice(at, 0, ...text)
      current = at + text.length
      changed = true
    } else if (command === 'c' || command === 'd') {
      const text = command === 'c' ? await body() : []
      lines.splice(first - 1, last - first + 1, ...text)
      current = Math.min(lines.length, first - 1 + Math.max(text.length, command === 'd' ? 1 : 0))
      changed = true
    } else if (command === 'p' || command === 'n' || command === 'l') {
      for (let at = first; at <= last; at++)
        await stdout.write(`${command === 'n' ? `${at}\t` : ''}${lines[at - 1]}${command === 'l' ? '$' : ''}\n`)
      current = last
    } else if (command === 'j') {
      const end = to === undefined || from === to ? Math.min(lines.length, first + 1) : last
      lines.splice(first - 1, end - first + 1, lines.slice(first - 1, end).join(''))
      current = first
      changed = true
    } else if (command === 'k') marks.set(argument, lines[last - 1]!)
    else if (command === 'm' || command === 't') {
      rest = argument
      const target = address() ?? current
      const moved = lines.slice(first - 1, last)
      if (command === 'm') lines.splice(first - 1, moved.length)
      const at = command === 'm' && target >= last ? target - moved.length : target
      lines.splice(at, 0, ...moved)
      current = at + moved.length
      changed = true
    } else if (command === 's') {
      const parts = /^s(.)((?:\\.|(?!\1).)*)\1((?:\\.|(?!\1).)*)(?:\1([gpn0-9]*))?$/.exec(rest)
      if (!parts) {
        await reportBadCommand()
        continue
      }
      if (parts[2] !== '') pattern = compile(parts[2]!)
      const flags = parts[4] ?? ''
      let hit = false
      for (let at = first; at <= last && pattern; at++) {
        const expand = (found: RegExpExecArray): string =>
          parts[3]!.replace(
            /\\(\d)|\\(.)|&/g,
            (_, digit?: string, char?: string) => char ?? found[Number(digit ?? 0)] ?? '',
          )
        const nth = Number(/\d+/.exec(flags)?.[0] ?? 1)
        const fresh = pattern.replace(lines[at - 1]!, expand, nth, flags.includes('g') ? Infinity : nth)
        if (fresh === undefined) continue
        lines.splice(at - 1, 1, ...fresh.split('\n'))
        current = at
        hit = changed = true
      }
      if (!hit) await reportBadCommand()
      else if (flags.includes('p')) await stdout.write(`${lines[current - 1]}\n`)
    } else if (command === 'w') {
      const quits = argument.startsWith('q') && (argument === 'q' || argument.startsWith('q '))
      const path = quits ? argument.slice(1).trim() : argument
      if (path !== '') name ||= path
      if ((path || name) === '') {
        await reportBadCommand()
        continue
      }
      const part = from === undefined ? lines : lines.slice(first - 1, last)
      const text = part.map((each) => `${each}\n`).join('')
      context.files.write(context.path(path || name), text)
      if (!options.flags.has('s') || busybox)
        await stdout.write(`${from === undefined ? size() : encodeBytes(text).length}\n`)
      changed = false
      if (quits) return 0
    } else if (command === 'q' || command === 'Q') {
      if (changed && command === 'q' && !busybox) {
        changed = false
        await reportBadCommand()
        continue
      }
      return 0
    } else if (command === 'r') await read(argument || name, from === undefined ? lines.length : last)
    else if (command === 'e' || command === 'E') {
      lines = []
      name = argument || name
      await read(name, 0)
      changed = false
    } else if (command === 'f') {
      if (argument !== '') name = argument
      await stdout.write(`${name}\n`)
    } else if (command === '=') await stdout.write(`${from === undefined ? lines.length : last}\n`)
    else if (busybox) await printError(context, 'unimplemented command')
    else await reportBadCommand()
  }
}
