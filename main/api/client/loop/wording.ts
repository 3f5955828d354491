/** Helpers for the sentences in which loops give their reasons. */
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import { proseList } from '../../machinery/prose-list.ts'
import { code, prose, unmarked, type Prose } from '../../../text/marked-text.ts'

export const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`

export const seconds = (durationMs: number): string => `${Math.round(durationMs / 1000)} s`

/** `64Mi` as `64 MiB`. */
export const sizeText = (quantity: string): string => quantity.replace(/^([\d.]+)([KMGT]i?)$/, '$1 $2B')

/** Words a marked reason for the debugger, which shows plain text. */
export const reasonSentence = (reason: Prose, action?: Prose): string =>
  unmarked(prose`${capitalized(reason)}${action ? prose`, so it ${action}` : ''}.`)

/** Lists the objects' names, each marked as code. */
export const namesOf = (objects: readonly { readonly metadata: { readonly name: string } }[]): Prose =>
  proseList(objects.map(({ metadata }) => code(metadata.name)))

export const goneReason = (kind: string): string => `The ${kind} is no longer in the cache, so there is nothing to do.`

export const deletingReason = (kind: string): string => `The ${kind} is being deleted, so its pods are left alone.`

export const expectationsReason =
  'The cache does not yet show the pods that it last created or deleted, so it waits rather than repeat that.'
