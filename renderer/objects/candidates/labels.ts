import type { Selector } from '../../../main/api/machinery/labels.ts'
import { labelMisses, missDistance, type LabelMiss } from '../../../main/api/machinery/selector-misses.ts'
import { referenceTo, type ApiObject } from '../../../main/explain/objects/object.ts'
import type { Candidate } from './candidate.ts'

/** How labels miss a selector, as a sentence. */
export function differenceText(differences: readonly LabelMiss[]): string {
  const found = differences.flatMap((each) => each.found ?? [])
  const wanted = differences.map((each) => each.wanted).join(' and ')
  if (found.length > 0) return `It has ${found.join(' and ')}, but the selector needs ${wanted}.`
  return wanted ? `It lacks ${wanted}.` : 'There is no selector.'
}

/** Rows for objects that a selector does not match, the nearest first. */
export function unselected(selector: Selector, objects: readonly ApiObject[]): Candidate[] {
  const distances = new Map<string, number>()
  const rows = objects.map((object): Candidate => {
    const differences = labelMisses(selector, object.metadata.labels)
    const reason = differenceText(differences)
    if (!distances.has(reason)) distances.set(reason, missDistance(differences))
    return { reference: referenceTo(object), outcome: 'rejected', result: 'Not selected', reason }
  })
  return rows.sort((a, b) => (distances.get(a.reason) ?? 0) - (distances.get(b.reason) ?? 0))
}
