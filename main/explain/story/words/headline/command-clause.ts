import { code } from '../../../../text/marked-text.ts'
import type { Command } from '../../../observer/history/command.ts'

/** Says what the user did, as a clause that can follow "until": "you ran `kubectl scale`". */
export function commandClause({ origin, title, invocation, pastAction }: Command): string {
  if (pastAction) return `you ${pastAction}`
  if (origin === 'cluster') return 'the cluster changed'
  return invocation ? `you ran ${code(title)}` : 'you made another change'
}
