import type { Note } from '../../../kernel/not-simulated.ts'

/** The note for an image whose programs do not run. `image` is the reference as written in the pod spec. */
export function placeholderNote(image: string, instead: string): Note {
  return { feature: `the image ${image}`, instead, manual: 'images.md#placeholders' }
}
