import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { fail } from '../../lib/distribution.ts'

/** Prints an error after which tar cannot continue, and exits. */
export function fatal(context: ProcessContext, gnu: string, busybox = gnu): Promise<never> {
  return fail(context, `${gnu}\ntar: Error is not recoverable: exiting now`, busybox, 2)
}
