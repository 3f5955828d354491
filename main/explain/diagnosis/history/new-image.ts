/** A container's setting that worked with one image says nothing about the next image, which may need something else. */
import type { Suspect } from '../../../../preload/contract/finding.ts'
import { prose } from '../../../text/marked-text.ts'
import { overlaps, parsePath } from '../../objects/field-path.ts'
import { sameReference } from '../../objects/object.ts'
import { code, type Diagnosis } from '../diagnosis.ts'
import { fieldOf } from '../suspects.ts'
import type { Edit } from './edits.ts'
import type { Revision } from './revisions.ts'

interface NewImage {
  readonly revision: Revision
  readonly edit: Edit
}

/** Finds the change that gave the suspect's container another image. `revisions` have not worked, and the newest is first. */
export function newImageOf({ target, field = '' }: Suspect, revisions: readonly Revision[]): NewImage | undefined {
  if (!('kind' in target) || !/ontainers\[/.test(field)) return undefined
  const isImage = ({ path, before }: Edit): boolean =>
    path.at(-1) === 'image' && before !== undefined && overlaps(path.slice(0, -1), parsePath(field))
  for (const revision of revisions) {
    const edit = sameReference(revision.object, target) && revision.edits.find(isImage)
    if (edit) return { revision, edit }
  }
  return undefined
}

/** Blames the image. The rule's suspect stays as the other end, since correcting either one ends the failure. */
export function withNewImage(
  { cause, suspects = [], checked = [] }: Diagnosis,
  { revision: { current }, edit }: NewImage,
): Partial<Diagnosis> {
  return {
    cause: prose`${cause} The failure began when the container's image was changed to ${code(String(edit.after))}.`,
    symptom: cause,
    suspects: current ? [fieldOf(current, edit.path), ...suspects] : suspects,
    checked: ['the container worked with this setting and an earlier image', ...checked],
  }
}
