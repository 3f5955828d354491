import type { Kernel } from '../../main/kernel/kernel.ts'

/**
 * Advances the virtual clock in steps until `condition` is true, and throws after `limitMs` of virtual time. The kernel
 * is stopped during a check, so a condition that makes requests must settle them itself.
 */
export async function advanceUntil(
  kernel: Kernel,
  what: string | (() => string),
  limitMs: number,
  condition: () => boolean | Promise<boolean>,
  stepMs = 100,
): Promise<void> {
  const deadline = kernel.now() + limitMs
  while (!(await condition())) {
    if (kernel.now() > deadline)
      throw new Error(`${typeof what === 'string' ? what : what()}: not within ${limitMs} ms of virtual time`)
    await kernel.runFor(stepMs)
  }
}
