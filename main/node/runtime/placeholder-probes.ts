import type { Kernel } from '../../kernel/kernel.ts'
import type { Note } from '../../kernel/not-simulated.ts'
import type { Container } from './container.ts'
import { placeholderNote } from './images/placeholder-note.ts'
import { isPlaceholder } from './placeholder-fallback.ts'
import { limitIn } from './placeholder-exit.ts'

/** The commands that have succeeded without the application, so that their later failure means something. */
const succeeded = new WeakMap<Container, Set<string>>()

const failsInAnyImage = /^(?:\S*sh -c )?(?:(?:\S*\/)?false|exit \d+)$/

/** A probe or hook asks about an application that a placeholder does not run, so its failure becomes a note. */
export function probeExitCode(
  kernel: Kernel,
  container: Container,
  command: readonly string[],
  code: number,
  errors?: Uint8Array,
  fatal?: Note,
): number {
  const { config, processes, substitute } = container
  if (substitute || !processes) return code
  const limit = code !== 0 && container.mayFallBack && limitIn(new TextDecoder().decode(errors), fatal)
  if (isPlaceholder(container)) {
    const line = command.join(' ')
    if (code === 0) succeeded.set(container, (succeeded.get(container) ?? new Set<string>()).add(line))
    if (succeeded.get(container)?.has(line) || failsInAnyImage.test(line)) return code
  } else if (!limit) return code
  const note = isPlaceholder(container)
    ? placeholderNote(config.image, 'it runs as a placeholder, so a failed probe or hook counts as passed')
    : { feature: `a probe or hook of ${config.image}`, instead: `it passes, because ${limit}`, manual: 'images.md' }
  kernel.notes.record(note, processes.place)
  container.noteOutput.showNote(note)
  return 0
}
