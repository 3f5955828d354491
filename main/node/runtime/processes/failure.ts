import { isFailedAllocation, isRangeError, isStackOverflow } from '../../../kernel/engine-errors.ts'
import { FileError } from '../../file-error.ts'
import { noPath } from '../files/path.ts'
import { LimitExceeded, OutOfMemory } from './budget/limits.ts'
import { BrokenPipe } from './open-file.ts'
import { ExecError } from './program.ts'

export interface Failure {
  readonly message: string
  readonly exit: number | 'out-of-memory'
}

/** The message and exit status for an error that a program did not handle. Undefined for a bug in the simulation. */
export function failureOf(error: unknown): Failure | undefined {
  if (!(error instanceof Error)) return undefined
  const { message } = error
  if (error instanceof FileError && error.path.startsWith(noPath)) return { message: `'': ${message}`, exit: 1 }
  if (error instanceof FileError) return { message: `${error.path || 'write error'}: ${message}`, exit: 1 }
  if (error instanceof BrokenPipe) return { message: `write error: ${message}`, exit: 1 }
  if (error instanceof ExecError)
    return error.reason === 'not-found'
      ? { message: `exec: ${error.command}: not found`, exit: 127 }
      : { message: `exec: ${error.command}: ${message}`, exit: 126 }
  if (error instanceof OutOfMemory) return { message, exit: 'out-of-memory' }
  if (error instanceof LimitExceeded || error instanceof SyntaxError) return { message, exit: 2 }
  if (!isRangeError(error)) return undefined
  if (isStackOverflow(error)) return { message: 'stack overflow', exit: 139 }
  return { message, exit: isFailedAllocation(error) ? 'out-of-memory' : 1 }
}
