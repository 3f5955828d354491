import type { Program } from './program.ts'

/**
 * A program whose code loads at its first run. The kernel is held during the load, and every run starts in an event of
 * its own, so the order of events does not depend on whether the code was already loaded.
 */
export function lazyProgram(load: () => Promise<Program>): Program {
  let loading: Promise<Program> | undefined
  let isLoaded = false
  return async (context) => {
    loading ??= load().finally(() => (isLoaded = true))
    if (!isLoaded) context.stack.network.kernel.hold(loading)
    await context.sleep(0)
    return (await loading)(context)
  }
}
