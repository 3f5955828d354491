import { FileError } from '../../../node/file-error.ts'
import { readOptions } from '../../lib/options.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { printError } from '../../lib/text-input.ts'
import { configLines, ifReadable } from '../../../node/runtime/files/config-file.ts'
import { sysctlOptions } from './options.ts'

const root = '/proc/sys'

/** sysctl: reads and sets kernel parameters through /proc/sys. */
export const sysctl: Program = async (context) => {
  const options = await readOptions(context, sysctlOptions)
  const { flags } = options
  let operands = [...(options.all.get('p') ?? []), ...options.operands]
  if (flags.has('system') || flags.has('p')) {
    const paths = flags.has('system') ? systemFiles(context) : operands.length > 0 ? operands : ['/etc/sysctl.conf']
    operands = paths.flatMap((path) => configLines(context.files, context.path(path)))
  }
  const show = (name: string, value: string): Promise<void> =>
    context.stdout.write(
      flags.has('N') ? `${name}\n` : `${flags.has('n') ? '' : `${name.replaceAll('/', '.')} = `}${value}\n`,
    )
  let code = 0
  for (const operand of flags.has('a') || flags.has('A') ? parameters(context, root) : operands) {
    const [, name = '', value] = /^([^=]*)(?:=([\s\S]*))?$/.exec(operand)!
    const path = `${root}/${name.trim().replaceAll('.', '/')}`
    try {
      if (value !== undefined) {
        const previous = ifReadable(() => context.files.readText(path).trim())
        context.files.write(path, `${value.trim()}\n`)
        if (previous !== value.trim())
          context.notSimulated(`the effect of sysctl ${name.trim()}`, 'the value is only stored', {
            manual: 'differences.md#node-tools',
          })
      }
      if (value === undefined || !flags.has('q')) await show(name.trim(), context.files.readText(path).trimEnd())
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      code = 1
      if (!flags.has('e'))
        await printError(
          context,
          value === undefined ? `error: '${name}' is an unknown key` : `error setting key '${name}': ${error.message}`,
        )
    }
  }
  return code
}

/** The sysctl configuration files, in the order they apply. A file in /etc overrides others with the same name. */
function systemFiles({ files }: ProcessContext): string[] {
  const byName = new Map<string, string>()
  for (const folder of ['/usr/lib/sysctl.d', '/run/sysctl.d', '/etc/sysctl.d'])
    for (const name of ifReadable(() => files.list(folder)) ?? [])
      if (name.endsWith('.conf')) byName.set(name, `${folder}/${name}`)
  const paths = [...byName.keys()].sort().map((name) => byName.get(name)!)
  return [...paths, '/etc/sysctl.conf'].filter((path) => files.exists(path))
}

function parameters(context: ProcessContext, folder: string): string[] {
  return context.files.list(folder).flatMap((name) => {
    const path = `${folder}/${name}`
    return context.files.get(path).kind === 'directory'
      ? parameters(context, path)
      : [path.slice(root.length + 1).replaceAll('/', '.')]
  })
}
