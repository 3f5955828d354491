import type { EditedFile } from '../../../preload/contract/terminal-marks.ts'
import { isFileProblem, readEditable, writeEditable } from '../../node-commands/editor/editable-file.ts'
import { editorWaits } from '../../node-commands/editor/editor-waits.ts'
import type { Cluster } from '../cluster.ts'

/** What the window's editor does to a lab, as plain JSON so that it can be recorded and replayed. */
export type EditorInput =
  | { readonly type: 'read-file'; readonly file: EditedFile }
  | { readonly type: 'write-file'; readonly file: EditedFile; readonly text: string; readonly base: string }
  | { readonly type: 'end-wait'; readonly wait: number; readonly isCancelled: boolean }

export interface EditorAnswer {
  /** What was read. Absent if the file does not exist. */
  readonly text?: string | undefined
  readonly refusal?: string
}

/** Call inside the event of a recorded input. */
export function applyEditorInput(cluster: Cluster, input: EditorInput): EditorAnswer {
  if (input.type === 'end-wait') {
    editorWaits(cluster.kernel).end(input.wait, input.isCancelled)
    return {}
  }
  const { machine, path } = input.file
  const node = cluster.nodes.get(machine)
  if (!node) return { refusal: `this lab has no node ${machine}` }
  if (!node.machine.poweredOn) return { refusal: `${machine} is down` }
  const { files } = node.host
  try {
    if (input.type === 'read-file') return { text: readEditable(files, path)?.text }
    writeEditable(files, path, input.text, input.base)
    return {}
  } catch (error) {
    if (!isFileProblem(error)) throw error
    return { refusal: `${path}: ${error.message}` }
  }
}
