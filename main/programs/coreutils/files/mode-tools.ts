import type { Inode } from '../../../node/runtime/files/inode.ts'
import { each, walk } from '../../lib/file-operands.ts'
import { accountName, modeText } from './ls.ts'
import { readOptions } from '../../lib/options.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { fail, isBusybox, usageError } from '../../lib/distribution.ts'
import { nameOf } from '../../lib/text-input.ts'
import { chmodOptions, chownOptions } from './options.ts'

/** File permission and ownership tools: chmod, chown and chgrp. */

/** Applies an octal or symbolic mode (`755`, `u+x`, `a=rw`, `g=u`) to `mode`. Returns NaN if it is invalid. */
export function changedMode(text: string, mode: number, directory = false): number {
  if (/^[0-7]{1,5}$/.test(text)) return parseInt(text, 8)
  let result = mode
  for (const clause of text.split(',')) {
    const match = /^([ugoa]*)((?:[-+=](?:[rwxXst]*|[ugo]))+)$/.exec(clause)
    if (!match) return NaN
    const who = match[1] === '' || match[1]!.includes('a') ? 'ugo' : match[1]!
    for (const [, operator, what] of match[2]!.matchAll(/([-+=])([rwxXstugo]*)/g)) {
      const shifts = { u: 6, g: 3, o: 0 }
      let bits = 0
      if (/^[ugo]$/.test(what!)) bits = (result >> shifts[what as 'u']) & 7
      else {
        if (what!.includes('r')) bits |= 4
        if (what!.includes('w')) bits |= 2
        if (what!.includes('x') || (what!.includes('X') && (directory || (mode & 0o111) !== 0))) bits |= 1
      }
      let special = 0
      if (what!.includes('s')) special |= (who.includes('u') ? 0o4000 : 0) | (who.includes('g') ? 0o2000 : 0)
      if (what!.includes('t')) special |= 0o1000
      let mask = 0
      for (const group of who) mask |= 7 << shifts[group as 'u']
      const wanted = (mask & ((bits << 6) | (bits << 3) | bits)) | special
      if (operator === '+') result |= wanted
      else if (operator === '-') result &= ~wanted
      else result = (result & ~mask) | wanted
    }
  }
  return result
}

const octal = (mode: number): string => (mode & 0o7777).toString(8).padStart(4, '0')

export const chmod: Program = async (context) => {
  const busybox = isBusybox(context)
  // A mode may look like an option: `chmod -x file`.
  const words = context.argv.slice(1)
  const options = await readOptions(context, chmodOptions, {
    words: words.map((word) => (/^-[rwxXstugoa0-7][-+=,\w]*$/.test(word) ? `\0${word}` : word)),
  })
  const operands = options.operands.map((word) => word.replace(/^\0/, ''))
  const reference = options.values.get('reference')
  const mode =
    reference === undefined ? operands.shift() : (context.files.get(context.path(reference)).mode & 0o7777).toString(8)
  if (mode === undefined) return usageError(context, 'missing operand')
  if (operands.length === 0)
    return usageError(context, reference === undefined ? `missing operand after '${mode}'` : 'missing operand')
  if (Number.isNaN(changedMode(mode, 0))) return fail(context, `invalid mode: '${mode}'`, `invalid mode '${mode}'`)
  const lines: string[] = []
  const code = await each(
    context,
    operands,
    (operand, error) =>
      options.flags.has('f')
        ? undefined
        : busybox
          ? `${operand}: ${error.message}`
          : error.code === 'ENOENT'
            ? `cannot access '${operand}': ${error.message}`
            : `changing permissions of '${operand}': ${error.message}`,
    (operand) => {
      const path = context.path(operand)
      const change = (at: string, inode: Inode): void => {
        if (inode.kind === 'link') return
        const before = inode.mode
        const after = changedMode(mode, before, inode.kind === 'directory')
        context.files.change(at, { mode: after })
        if (!options.flags.has('v') && !(options.flags.has('c') && before !== after)) return
        const shown = (value: number): string =>
          `${octal(value)} (${modeText({ ...inode, kind: 'file', mode: value } as Inode).slice(1)})`
        const name = operand + at.slice(path.length)
        lines.push(
          busybox
            ? `mode of '${name}' changed to ${shown(after)}\n`
            : before === after
              ? `mode of '${name}' retained as ${shown(after)}\n`
              : `mode of '${name}' changed from ${shown(before)} to ${shown(after)}\n`,
        )
      }
      if (options.flags.has('R')) walk(context, path, change)
      else change(path, context.files.get(path))
    },
  )
  await context.stdout.write(lines.join(''))
  return code
}

/** Resolves a user or group name to its ID. Returns NaN if it is unknown. */
function accountNumber(context: ProcessContext, file: '/etc/passwd' | '/etc/group', name: string): number {
  if (/^\d+$/.test(name)) return Number(name)
  const line = context.files.exists(file)
    ? context.files
        .readText(file)
        .split('\n')
        .find((row) => row.split(':')[0] === name)
    : undefined
  return line === undefined ? NaN : Number(line.split(':')[2])
}

export const chown: Program = async (context) => {
  const options = await readOptions(context, chownOptions)
  const busybox = isBusybox(context)
  const group = nameOf(context) === 'chgrp'
  const reference = options.values.get('reference')
  const operands = [...options.operands]
  const source = reference === undefined ? undefined : context.files.get(context.path(reference))
  const owner = source ? `${source.uid}:${source.gid}` : operands.shift()
  if (owner === undefined) return usageError(context, 'missing operand')
  if (operands.length === 0) return usageError(context, `missing operand after '${owner}'`)
  const parts = /^([^:.]*)(?:([:.])(.*))?$/.exec(owner)!
  const user = group ? '' : parts[1]!
  const team = group ? owner : (parts[3] ?? '')
  const uid = user === '' ? undefined : accountNumber(context, '/etc/passwd', user)
  let gid = team === '' ? undefined : accountNumber(context, '/etc/group', team)
  if (!group && parts[2] === ':' && team === '' && user !== '')
    gid = Number(
      context.files
        .readText('/etc/passwd')
        .split('\n')
        .find((row) => row.split(':')[0] === user)
        ?.split(':')[3] ?? NaN,
    )
  if (Number.isNaN(uid) || (parts[2] === '.' && team === ''))
    return fail(context, `invalid user: '${owner}'`, `unknown user ${owner}`)
  if (Number.isNaN(gid))
    return fail(context, `invalid group: '${owner}'`, group ? `unknown group ${owner}` : `unknown user/group ${owner}`)
  const lines: string[] = []
  const code = await each(
    context,
    operands,
    (operand, error) =>
      options.flags.has('f')
        ? undefined
        : busybox
          ? `${operand}: ${error.message}`
          : error.code === 'ENOENT'
            ? `cannot access '${operand}': ${error.message}`
            : `changing ${group ? 'group' : 'ownership'} of '${operand}': ${error.message}`,
    (operand) => {
      const path = context.path(operand)
      const change = (at: string): void => {
        const before = context.files.get(at, false).uid
        context.files.change(at, { uid, gid }, !options.flags.has('h') && !options.flags.has('R'))
        if (!options.flags.has('v') && !options.flags.has('c')) return
        const name = operand + at.slice(path.length)
        lines.push(
          busybox
            ? `changed ownership of '${name}' to ${uid ?? before}:${gid ?? context.files.get(at, false).gid}\n`
            : `changed ownership of '${name}' from ${accountName(context, '/etc/passwd', before)} to ${owner}\n`,
        )
      }
      if (options.flags.has('R')) walk(context, path, change)
      else change(path)
    },
  )
  await context.stdout.write(lines.join(''))
  return code
}
