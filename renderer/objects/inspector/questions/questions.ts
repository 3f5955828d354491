import type { ApiObject } from '../../../shared/api/object.ts'
import { answers, type Answer } from '../../answers/answers.ts'

/** The questions about an object, pressing ones first. */
export function questionsFor(object: ApiObject): Answer[] {
  const rank = ({ pressing }: Answer): number => (pressing?.(object) ? 0 : 1)
  return answers.filter(({ appliesTo }) => appliesTo(object)).sort((a, b) => rank(a) - rank(b))
}
