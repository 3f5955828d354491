import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import { configLines, ifReadable } from '../../node/runtime/files/config-file.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import { refusal } from '../../programs/lib/option-scan.ts'
import { readOptions } from '../../programs/lib/options.ts'
import type { Host } from '../host/host.ts'
import { hostnamectlOptions } from './options.ts'

const system = `  Virtualization: kvm
Operating System: Debian GNU/Linux 12 (bookworm)
          Kernel: Linux 6.1.0-40-amd64
    Architecture: x86-64
`

export function hostnamectl({ state }: Host): Program {
  return async (context) => {
    const { flags, operands } = await readOptions(context, hostnamectlOptions)
    const [verb = 'status', name] = operands
    const fail = (message: string): Promise<number> => context.stderr.write(`${message}\n`).then(() => 1)
    if (/^(?:set-)?(?:icon-name|chassis|deployment|location)$/.test(verb)) throw refusal(context, verb)
    if (!['status', 'hostname', 'set-hostname'].includes(verb)) return fail(`Unknown command verb ${verb}.`)
    if (operands.length > (verb === 'status' ? 1 : 2)) return fail('Too many arguments.')
    if (name === undefined) {
      if (verb === 'set-hostname') return fail('Too few arguments.')
      const stored = ifReadable(() => configLines(context.files, '/etc/hostname'))?.[0] ?? ''
      const transient = stored === state.hostname ? '' : `Transient hostname: ${state.hostname}\n`
      if (flags.has('static')) await context.stdout.write(`${stored}\n`)
      else if (verb === 'hostname' || flags.has('transient')) await context.stdout.write(`${state.hostname}\n`)
      else await context.stdout.write(` Static hostname: ${stored}\n${transient}${system}`)
      return 0
    }
    if (name.length > 64 || !name.split('.').every((label) => /^[a-z\d](?:[a-z\d-]*[a-z\d])?$/i.test(label)))
      throw new NotSimulatedError('a pretty host name', 'use up to 64 letters, digits, hyphens and dots')
    if (!state.isEmpty && name !== state.hostname)
      throw new NotSimulatedError('renaming a preinstalled node', 'name it in a spec file, or use empty machines', {
        manual: 'labs.md#build-a-cluster-by-hand',
      })
    if (flags.has('static') || !flags.has('transient')) context.files.write('/etc/hostname', `${name}\n`)
    state.hostname = name
    return 0
  }
}
