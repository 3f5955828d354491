import type { Outcome, StoryLink } from '../../../../preload/contract/story.ts'

/** The other stories that an outcome leads to, each once. */
export function linksOf({ related = [], continuedBy }: Outcome): (StoryLink & { readonly label: string })[] {
  return [
    ...related.filter(({ id }) => id !== continuedBy?.id).map((link) => ({ ...link, label: 'See' })),
    ...(continuedBy ? [{ ...continuedBy, label: 'Continued by' }] : []),
  ]
}
