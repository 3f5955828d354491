import { basename, join } from 'node:path'
import { labelIn } from './lab-trash.ts'
import { Trash } from './trash.ts'

export const shopFolder = (lab: string): string => join(lab, 'workspace', 'shop')

/** Moves the shop's files from the workspace of the lab in this folder into Recently deleted. Returns the entry's id. */
export function trashShop(home: string, lab: string, name = basename(lab)): string {
  const label = { kind: 'shop-files', title: `The shop's files in lab "${name}"`, details: { lab: name } }
  return new Trash(home).put(shopFolder(lab), labelIn(lab, label)).id
}
