import { decodeText } from '../../kernel/text-file.ts'
import { FileError } from '../../node/file-error.ts'
import { configBytesMax, readConfigFile } from '../../node/runtime/files/config-file.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { declaredProfiles } from '../../node/runtime/security/apparmor.ts'
import { readOptions } from '../../programs/lib/options.ts'
import type { Host } from '../host/host.ts'
import { apparmorParserOptions, apparmorStatusOptions } from './options.ts'

/** `apparmor_parser`: loads and removes profiles by name. */
export function apparmorParser({ state }: Host): Program {
  return async (context) => {
    const options = await readOptions(context, apparmorParserOptions)
    const { flags, operands } = options
    const loaded = state.kernel.appArmorProfiles
    for (const file of operands.length > 0 ? operands : ['-']) {
      const profiles = declaredProfiles(
        file === '-' ? await readInput(context) : readConfigFile(context.files, context.path(file)),
      )
      if (profiles.size === 0) throw new FileError('EINVAL', file, 'expected "profile NAME { ... }"')
      for (const [name, mode] of profiles) {
        if (!flags.has('R')) loaded.set(name, flags.has('C') ? 'complain' : mode)
        else if (!loaded.delete(name)) throw new FileError('EINVAL', name, 'the profile is not loaded')
      }
    }
    if (!flags.has('R'))
      context.notSimulated('AppArmor enforcement', 'the profile is loaded, but its rules have no effect', {
        manual: 'component-configuration.md#container-security',
      })
    return 0
  }
}

async function readInput(context: ProcessContext): Promise<string> {
  const input = new Uint8Array(configBytesMax)
  let length = 0
  for (let bytes = await context.stdin.read(); bytes; bytes = await context.stdin.read()) {
    if (length + bytes.length > input.length) throw new FileError('EFBIG', '-', 'the limit is 1 MiB')
    input.set(bytes, length)
    length += bytes.length
  }
  return decodeText(input.subarray(0, length))
}

export function apparmorStatus({ state }: Host): Program {
  return async (context) => {
    await readOptions(context, apparmorStatusOptions)
    const profiles = [...state.kernel.appArmorProfiles]
    await context.stdout.write(`apparmor module is loaded.\n${profiles.length} profiles are loaded.\n`)
    for (const mode of ['enforce', 'complain']) {
      const names = profiles.filter(([, each]) => each === mode).map(([name]) => `   ${name}\n`)
      await context.stdout.write(`${names.length} profiles are in ${mode} mode.\n${names.join('')}`)
    }
    return 0
  }
}
