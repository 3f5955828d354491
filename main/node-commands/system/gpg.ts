import { base64Bytes } from '../../api/machinery/x509/pem.ts'
import { decodeText } from '../../kernel/text-file.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { fail } from '../../programs/lib/distribution.ts'
import { readOptions } from '../../programs/lib/options.ts'
import { prompt } from '../../programs/lib/prompt.ts'
import { openInput, readAll } from '../../programs/lib/text-input.ts'
import { refusal } from '../../programs/lib/option-scan.ts'
import { gpgOptions } from './gpg-options.ts'

const help = `Usage: gpg --dearmor [--batch] [--yes] [-o OUTPUT] [FILE]
Convert an ASCII-armored key to the binary form that apt reads. Nothing else is simulated.
`

/** `gpg --dearmor`, the only use of gpg in kubeadm's installation steps. */
export const gpg: Program = async (context) => {
  const options = await readOptions(context, gpgOptions)
  if (options.flags.has('h')) {
    await context.stdout.write(help)
    return 0
  }
  if (!options.flags.has('dearmor')) throw refusal(context, 'without --dearmor', 2)
  const [path = '-'] = options.operands
  const armored = decodeText(await readAll(openInput(context, path), 'text'))
    .split(/\r\n?|\n/)
    .map((line) => line.trim())
  const begin = armored.findIndex((line) => line.startsWith('-----BEGIN PGP '))
  const end = armored.findIndex((line, at) => at > begin && /^(=|-----END PGP )/.test(line) && line.length > 2)
  const body = armored.slice(begin + 1, end).filter((line) => !line.includes(':'))
  const bytes = begin < 0 || end < 0 ? undefined : base64Bytes(body.join(''))
  if (!bytes?.length) return fail(context, 'no valid OpenPGP data found.', undefined, 2)
  const output = options.values.get('o') ?? (path === '-' ? path : `${path}.gpg`)
  if (output !== '-' && context.files.find(context.path(output))?.kind === 'file' && !options.flags.has('yes')) {
    if (options.flags.has('batch') || !(await mayOverwrite(context, output)))
      return fail(context, 'dearmoring failed: File exists', undefined, 2)
  }
  if (output === '-') await context.stdout.write(bytes)
  else context.files.write(context.path(output), bytes)
  return 0
}

/** The key arrives on standard input, so the confirmation is read from the terminal. */
async function mayOverwrite(context: ProcessContext, path: string): Promise<boolean> {
  const { terminal } = context
  if (!terminal) return false
  terminal.file.retain()
  context.descriptors.splice(0, 1, terminal.file)[0]?.release()
  return /^y/i.test((await prompt(context, `File '${path}' exists. Overwrite? (y/N) `)) ?? '')
}
