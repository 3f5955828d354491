import { unsafePrefix } from '../../../kernel/tar/member-name.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { isBusybox } from '../../lib/distribution.ts'
import { printError } from '../../lib/text-input.ts'

export type PrefixRemover = (name: string, what?: 'member names' | 'hard link targets') => Promise<string>

/** Returns a function that makes members' names relative. GNU tar warns once for each prefix, and BusyBox once. */
export function prefixRemover(context: ProcessContext): PrefixRemover {
  const busybox = isBusybox(context)
  const warned = new Set<string>()
  return async (name, what = 'member names') => {
    const prefix = unsafePrefix(name)
    const key = busybox ? '' : `${what} ${prefix}`
    if (prefix !== '' && !warned.has(key)) {
      warned.add(key)
      await printError(context, `${busybox ? "removing leading '" : 'Removing leading `'}${prefix}' from ${what}`)
    }
    return name.slice(prefix.length)
  }
}
