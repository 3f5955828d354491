import type { Kernel } from '../../../kernel/kernel.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'

/** A program whose code loads on first use. The virtual clock waits for the import. */
export function lazyProgram(kernel: Kernel, load: () => Promise<Program>): Program {
  let program: Program | undefined
  return async (context) => {
    if (!program) kernel.hold(load().then((loaded) => void (program = loaded)))
    await context.sleep(1)
    return program!(context)
  }
}
