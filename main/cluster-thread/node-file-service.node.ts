import { BridgeError } from '../../preload/contract/bridge.ts'
import type { NodeFileCalls } from '../../preload/contract/node-files.ts'
import type { EditedFile } from '../../preload/contract/terminal-marks.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { consoleLabel } from '../cluster/console/console-sessions.ts'
import { applyEditorInput, type EditorInput } from '../cluster/console/editor-inputs.ts'
import { editableBytesMax } from '../api/machinery/codec/editable-text.ts'
import { openGate } from '../kernel/output-gate.ts'
import type { ThreadServices } from './thread-services.node.ts'

const invalid = (message: string): BridgeError => new BridgeError({ code: 'invalid', message })

/** Serves the window's editor. Even a read is a recorded input, since a node makes some files on first use. */
export function nodeFileCalls(cluster: Cluster): Pick<ThreadServices['calls'], keyof NodeFileCalls> {
  const { commandGate = openGate } = cluster.options
  async function enter(input: EditorInput): Promise<string | null> {
    const { text, refusal } = await cluster.inputs.call(consoleLabel, input, () => applyEditorInput(cluster, input))
    if (refusal) throw invalid(refusal)
    return text ?? null
  }
  return {
    'nodeFile.read': async (file) => enter({ type: 'read-file', file: checked(file) }),
    'nodeFile.write': async ({ text, base, ...file }) => {
      if (![text, base].every((each) => typeof each === 'string' && each.length <= editableBytesMax))
        throw invalid('the editor saves text of up to 3 MiB')
      await enter({ type: 'write-file', file: checked(file), text, base })
      // The window drops its draft at the answer, so the lab's disk must have the file by then.
      return new Promise((resolve) => commandGate(() => resolve(null)))
    },
    'nodeFile.endWait': ({ id, isCancelled }) =>
      enter({ type: 'end-wait', wait: Number(id), isCancelled: isCancelled === true }).then(() => null),
  }
}

function checked({ machine, path }: EditedFile): EditedFile {
  if (typeof machine !== 'string' || typeof path !== 'string' || !path.startsWith('/'))
    throw invalid('a file needs a node of this lab and an absolute path')
  return { machine, path }
}
