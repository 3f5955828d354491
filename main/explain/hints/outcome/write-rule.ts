import type { Prose } from '../../../text/marked-text.ts'
import { fieldAt, leavesOf, type FieldPath, type Leaf } from '../../objects/field-path.ts'
import type { Advice } from '../base/advice.ts'
import type { Write } from '../base/scene.ts'
import type { KubectlRun } from '../kubectl/run.ts'

/** What is wrong with an object that was stored. */
export interface WriteMistake {
  readonly topic: Advice['topic']
  /** It starts with a marked name or a small letter, unless it holds the sentences of `finding`. */
  readonly text: Prose
  readonly finding?: Advice['finding']
  readonly findingId?: Advice['findingId']
  readonly path?: FieldPath | undefined
  /** The command as it should have been. */
  readonly argv?: readonly string[] | undefined
}

export type WriteRule = (write: Write, run: KubectlRun) => WriteMistake | undefined

/** Lists the values that a write has set. What was there before is not this command's mistake. */
export function writtenLeaves({ before, after }: Write): Leaf[] {
  const { labels, annotations } = after.metadata
  return leavesOf({ ...after, metadata: { labels, annotations }, status: undefined }).filter(
    ({ path, value }) => fieldAt(before, path) !== value,
  )
}
