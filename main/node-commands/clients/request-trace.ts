import type { HttpRequest } from '../../kernel/http.ts'
import type { Kernel } from '../../kernel/kernel.ts'
import { shortText } from '../../kernel/short-text.ts'
import { withMarks, type Prose } from '../../text/marked-text.ts'

export const shownPathMax = 500

/** The process name of kubectl in a lesson's scripts. Its requests are neither traced as the user's nor drawn. */
export const untracedClient = 'kubectl (lesson)'

/** Starts a trace for a request from a node's kubectl, so that the UI shows it as a user request. */
export function traceUserRequest({ trace }: Kernel, machine: string, request: HttpRequest, commandId?: string): void {
  const { method, headers } = request
  const path = shortText(request.path, shownPathMax)
  const attributes = { user: true, method, path, ...commandFacts(headers), ...(commandId && { commandId }) }
  const client = headers['kubectl-command']?.startsWith('helm') ? 'helm' : 'kubectl'
  trace.end(trace.start(`${client}@${machine}`, `${client}: ${method} ${path}`, attributes, 0))
}

/** Work that a command does on its node, without the API server. */
export interface LocalStep {
  /** The command's name, such as `docker build`. */
  readonly command: string
  /** An ID shared by all steps of one command invocation. */
  readonly session: string
  readonly commandId: string | undefined
  /** Steps with the same title are merged. The trace keeps it, so it must be short. */
  readonly title: string
  /** It must be short too. */
  readonly sentence: Prose
  readonly failed?: boolean
  /** What the whole command has achieved with this step. */
  readonly result?: Prose
}

/** Records a local step in the trace, for the command's story. */
export function traceLocalStep({ trace }: Kernel, machine: string, step: LocalStep): void {
  const { command, session, commandId, title, failed = false, result } = step
  const client = command.split(' ')[0]!
  const attributes = {
    user: true,
    command,
    session,
    step: title,
    sentence: withMarks(step.sentence),
    failed,
    ...(result && { result: withMarks(result) }),
    ...(commandId && { commandId }),
  }
  trace.end(trace.start(`${client}@${machine}`, `${client}: ${title}`, attributes, 0))
}

/**
 * Reads the `kubectl-command` and `kubectl-session` headers. All requests of one kubectl invocation share a session ID.
 */
export function commandFacts(headers: Readonly<Record<string, string>>): Record<string, string> {
  const command = headers['kubectl-command']
  const session = headers['kubectl-session']
  return {
    ...(command ? { command: shortText(command, 100) } : {}),
    ...(session ? { session: shortText(session, 100) } : {}),
  }
}
