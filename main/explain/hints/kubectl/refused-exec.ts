import { markedParts } from '../../../text/marked-text.ts'
import { explainRefusal } from '../../diagnosis/judges/refusal/explain.ts'
import { snapshotOfCache } from '../../diagnosis/read/from-cache.ts'
import { code, plain, state, type Advice } from '../base/advice.ts'
import type { KubectlRun } from './run.ts'

/** Why the container's runtime refused the command of `kubectl exec`, or the tar of `kubectl cp`. */
export function refusedExec({ verb, argv, end, refusedSessions, cluster, now }: KubectlRun): Advice | undefined {
  const typed = argv.slice(end + 1).join('\0')
  const session = refusedSessions.findLast(({ command }) =>
    verb === 'cp' ? command[0] === 'tar' : verb === 'exec' && command.join('\0') === typed,
  )
  if (!session) return undefined
  const { text, verdict } = explainRefusal(session, snapshotOfCache(cluster.objects, now))
  // The program's own error says what was refused.
  if (!verdict?.why) return undefined
  const parts = markedParts(text.replace(/\.$/, ''))
  return state(parts.map(({ text, isCode }) => (isCode ? code(text) : plain(text))).join(''))
}
