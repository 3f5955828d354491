import { FileError } from '../../../node/file-error.ts'
import type { OpenFile } from '../../../node/runtime/processes/open-file.ts'
import { openPath } from '../../../node/runtime/processes/open-path.ts'
import { readOptions } from '../../lib/options.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { printError, isOwnOutput } from '../../lib/text-input.ts'
import { teeOptions } from './options.ts'

export const tee: Program = async (context) => {
  const options = await readOptions(context, teeOptions)
  if (options.flags.has('i')) context.onSignal('INT', 'ignore')
  let code = 0
  const outputs = new Map<OpenFile, string>()
  const report = async (path: string, error: unknown): Promise<void> => {
    if (!(error instanceof FileError)) throw error
    await printError(context, `${path}: ${error.message}`)
    code = 1
  }
  for (const path of options.operands) {
    try {
      const file = openPath(context, path, options.flags.has('a') ? 'append' : 'write')
      // Refuse to write to the input file. The real tee would loop until the disk is full.
      if (isOwnOutput(context, '-', file)) throw new FileError('EINVAL', path, 'input file is output file')
      outputs.set(file, path)
    } catch (error) {
      await report(path, error)
    }
  }
  for (;;) {
    const bytes = await context.stdin.read()
    if (!bytes) return code
    await context.stdout.write(bytes)
    for (const [file, path] of outputs) {
      try {
        await file.write(bytes)
      } catch (error) {
        outputs.delete(file)
        await report(path, error)
      }
    }
  }
}
