import type { AnatomyQuery, CommandAnatomy } from '../../../../preload/contract/anatomy.ts'
import { read } from '../../../api/machinery/flags/reading.ts'
import { userRequests } from '../read/user-requests.ts'
import type { History } from '../../observer/history/history.ts'
import { select } from '../../observer/history/selection.ts'
import { isImperative, manifestOf } from './manifest.ts'
import { partsOf } from './parts.ts'
import { requestsOf } from './requests.ts'
import { treeOf } from './trees.ts'
import type { TextMask } from '../../../api/machinery/masking/text-mask.ts'
import { maskedData } from '../../objects/secret-mask.ts'

export function anatomyOf(
  history: History,
  { commandId, at = Infinity }: AnatomyQuery,
  masked: TextMask,
): CommandAnatomy {
  const command = history.commands.get(commandId)
  const { records, partial } = select(history, { type: 'command', id: commandId }, at)
  const sent = userRequests(records)
  const argv = command?.start?.argv ?? []
  const tree = argv.length > 0 ? treeOf(command?.invocation?.program) : undefined
  const reading = tree && read(tree, argv)
  const failed = command !== undefined && command.failed && command.endedAt <= at
  const typedValues = reading?.flags.flatMap(({ value }) => value?.split(/[,=:]/) ?? []) ?? []
  return {
    parts: reading ? partsOf(reading, { failed, sent, partial }, masked) : [],
    ...maskedData(requestsOf(sent), masked),
    manifest: isImperative(command?.invocation) ? manifestOf(sent, typedValues, masked) : undefined,
  }
}
