import type { Container } from './container.ts'
import { assume } from './placeholder-assumptions.ts'
import { isHeldBack, isPlaceholder } from './placeholder-fallback.ts'
import { limitIn } from './placeholder-exit.ts'
import { isOwnFailure, type ExitCauses } from './processes/exit-causes.ts'

/** The commands that have succeeded without the application, so that their later failure means something. */
const succeeded = new WeakMap<Container, Set<string>>()

const failsInAnyImage = /^(?:\S*sh -c )?(?:(?:\S*\/)?false|exit \d+)$/

/** A probe or hook asks about an application that a placeholder does not run, so its failure is excused. */
export function probeExitCode(
  container: Container,
  command: readonly string[],
  code: number,
  causes: ExitCauses,
): number {
  const { config, processes, substitute } = container
  if (substitute || !processes || (code !== 0 && isOwnFailure(causes.cause))) return code
  const limit = code !== 0 && container.mayFallBack && limitIn(causes)
  if (!limit && !isPlaceholder(container)) return code
  const line = command.join(' ')
  const { field } = causes.run
  if (isPlaceholder(container)) {
    if (code === 0) succeeded.set(container, (succeeded.get(container) ?? new Set<string>()).add(line))
    if (succeeded.get(container)?.has(line) || failsInAnyImage.test(line) || isHeldBack(container)) return code
    assume(container, 'probe', '', { field })
  } else {
    const note = {
      feature: `a probe or hook of ${config.image}`,
      instead: `it passes, because ${limit}`,
      manual: 'images.md',
    }
    assume(container, 'probe', '', { field, note })
  }
  return 0
}

/** The kubelet expands the variables in a probe's command, so it may match none. */
export function execField({ config: { execHandlers = [] } }: Container, line: string): string | undefined {
  return (execHandlers.find((each) => each.line === line) ?? execHandlers[0])?.field
}
