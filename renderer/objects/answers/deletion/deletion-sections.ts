import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { groupBy } from '../../../../main/explain/objects/group-by.ts'
import { table, type Section } from '../../parts/section.ts'
import { chips, inline, kindWord, lines, statusLink, words, type Value } from '../../parts/value.ts'
import type { Consequence } from './cascade.ts'
import { finalizersOf, type Hold } from './finalizers.ts'

/** One row for each kind and reason. */
export function consequenceSection(title: string, all: readonly Consequence[]): Section {
  const groups = [...groupBy(all, ({ object, reason }) => [`${object.kind} ${reason}`]).values()]
  return table(
    title,
    groups,
    {
      Kind: ['', ([first]) => kindWord(first!.object.kind)],
      Objects: ['', (group) => lines([lines(group.map(({ object }) => statusLink(object))), words(group[0]!.reason)])],
    },
    { headless: true, uncounted: true },
  )
}

export function finalizerSection(holds: readonly Hold[]): Section {
  const blocker = (object: ApiObject): Value =>
    inline(words(`Waits for ${object.kind}`), statusLink(object), chips(finalizersOf(object)))
  return table(
    'Finalizers',
    holds,
    {
      Finalizer: [
        '',
        ({ finalizer, explanation, waitsFor }) => lines([finalizer, words(explanation), ...waitsFor.map(blocker)]),
      ],
    },
    { headless: true },
  )
}
