import type { WayBack } from '../lifecycle/way-back.ts'
import { labOf } from '../store/lab-trash.ts'
import { DraftFiles } from './draft-files.ts'
import { announce } from './services.ts'

export const bringBackDraft: WayBack = ({ home, content, details }) => {
  const { draft, replaced } = new DraftFiles(home).adopt(content, labOf(home, details) ?? String(details['lab']))
  announce(home, { type: 'written', draft })
  return { message: `the draft of ${draft.name} is back in Editor`, undo: replaced?.id }
}
