/** Gives each file of the shown lab one name, so that it is one document however it is opened. */
import type { EditedFile } from '../../../preload/contract/terminal-marks.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { draftKey, drafts, type DraftSource } from './drafts.ts'

const workspace = '/root/workspace/'
const temporary = ' (temporary)'
const fullName = /^([^/: ]+)( \(temporary\))?:(\/.*)$/s

const firstNode = (): string => useLab().state?.nodes[0] ?? ''

export function sourceOf({ machine, path, isTemporary }: EditedFile): DraftSource {
  const lab = useLab().state?.name ?? ''
  const name = `${machine}${isTemporary ? temporary : ''}:${path}`
  const full: DraftSource = { type: 'node-file', lab, name }
  if (machine !== firstNode() || isTemporary) return full
  const spellings = [{ ...full, name: path }, full]
  if (path.startsWith(workspace)) spellings.unshift({ type: 'file', lab, name: path.slice(workspace.length) })
  // Earlier releases stored drafts under each of these.
  return spellings.find((source) => drafts.has(draftKey(source))) ?? spellings[0]!
}

/** The reverse of `sourceOf`. Undefined for a draft of an object, a new manifest, or another lab. */
export function fileOf({ type, lab, name }: DraftSource): EditedFile | undefined {
  if (lab !== '' && lab !== useLab().state?.name) return undefined
  if (type === 'file') return { machine: firstNode(), path: workspace + name }
  if (type !== 'node-file') return undefined
  const [, machine = firstNode(), mark, path = name] = fullName.exec(name) ?? []
  return { machine, path, ...(mark && { isTemporary: true }) }
}

export const fileName = ({ path }: EditedFile): string => path.slice(path.lastIndexOf('/') + 1)
