import { at } from '../../../../node-commands/installed-tools.ts'
import type { DirectoryInode, FileInode } from '../../../../node/runtime/files/inode.ts'
import type { Interpreter } from '../../../../programs/shell/execution/interpreter.ts'
import { specialVariables } from '../../../../programs/shell/variables/special-variables.ts'
import type { ShellNames } from './words.ts'

const systemFolder = /^(?:\/usr(?:\/local)?)?\/s?bin$/

/**
 * Looks names up in a waiting shell, without a trace. Reading `$RANDOM` would advance it, and a path may lead to the
 * workspace, whose reads are recorded. So this reads no special variable, and follows no link.
 */
export function namesIn({ state, context }: Interpreter, nodeRoot: DirectoryInode | undefined): ShellNames {
  const variable: ShellNames['variable'] = (name) => {
    if (specialVariables[state.flavour].has(name)) return null
    const value = state.variables.visible.get(name)?.value
    return value === undefined || typeof value === 'string' ? value : null
  }
  return {
    variable,
    alias: (name) => state.aliases.get(name),
    isFunction: (name) => state.functions.has(name),
    program(name) {
      if (!nodeRoot || context.image !== '') return null
      const slash = name.lastIndexOf('/')
      const folders = slash < 0 ? (variable('PATH') ?? '').split(':') : [name.slice(0, slash)]
      for (const folder of folders.filter((each) => systemFolder.test(each))) {
        const inode = at(nodeRoot, `${folder.replace(/^(?:\/usr)?/, '/usr')}/${name.slice(slash + 1)}`)
        if (inode) return (inode.kind === 'file' && (inode as FileInode).program) || null
      }
      return folders.every((each) => systemFolder.test(each)) ? undefined : null
    },
  }
}
