import { membersMax, type GzipProblem } from './gzip.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'

/** The most that gzip, tar and unzip expand a file to. */
export const expandedBytesMax = 256 * 1024 * 1024

const gnuTexts = {
  'not-gzip': 'not in gzip format',
  truncated: 'unexpected end of file',
  format: 'invalid compressed data--format violated',
  crc: 'invalid compressed data--crc error',
  length: 'invalid compressed data--length error',
  'trailing-garbage': 'decompression OK, trailing garbage ignored',
} as const

const busyboxTexts = {
  'not-gzip': 'invalid magic',
  truncated: 'unexpected end of file',
  format: 'corrupted data',
  crc: 'crc error',
  length: 'incorrect length',
} as const

export function limitError(): NotSimulatedError {
  return new NotSimulatedError(
    `an archive that expands to more than ${expandedBytesMax / 1024 ** 2} MiB`,
    'the command fails',
  )
}

/** What `program` prints about a gzip file. Empty if it does not mind the problem. Throws past a limit. */
export function problemLine(problem: GzipProblem, path: string, program: string, busybox: boolean): string {
  if (problem === 'too-large') throw limitError()
  if (problem === 'too-many-members')
    throw new NotSimulatedError(`a gzip file of more than ${membersMax} members`, 'the command fails')
  if (!busybox) return `\ngzip: ${path}: ${gnuTexts[problem]}\n`
  if (problem === 'trailing-garbage') return ''
  return `${program}: ${problem === 'not-gzip' && program === 'zcat' ? 'no gzip/bzip2/xz magic' : busyboxTexts[problem]}\n`
}
