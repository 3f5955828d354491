import type { WindowPlace, WindowRequest } from '../../../preload/contract/assistant.ts'
import { soughtAt } from '../../shared/bridge/past.ts'
import { hashOf, placeOf, useNavigation } from '../../shared/stores/navigation.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useShells } from '../../shared/stores/shells.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'

const withdrawn = 'The user has turned assistants off, or opened another lab.'
/** Ctrl-U. */
const discardLine = '\x15'

async function suggest(line: string, isAllowed: () => boolean): Promise<string> {
  const terminals = useTerminals()
  // The keys of a user who works in a terminal must not land in another one, or on another line.
  const isInUse = terminals.isMidLine || Boolean(document.activeElement?.closest('.xterm'))
  const { machine, session } = await terminals.suggest(line, isInUse).catch((error: Error) => {
    throw new Error(`${error.message} Give the user the command in words.`)
  })
  if (isAllowed()) return machine
  // The permission ended while the lab waited for a prompt.
  await terminals.write(session.id, discardLine)
  throw new Error(withdrawn)
}

/** Returns where the user is afterwards. */
export async function perform(request: WindowRequest, isAllowed: () => boolean): Promise<WindowPlace> {
  if (!isAllowed()) throw new Error(withdrawn)
  let machine = useShells().emptyPromptMachine(useTerminals().activeId)
  const navigation = useNavigation()
  if (request.type === 'view') navigation.open(placeOf(request.route))
  else if (request.type === 'object') navigation.selectObject(request.object)
  else if (request.type === 'story') usePlayer().open(request.id)
  else if (request.type === 'command') machine = await suggest(request.line, isAllowed)
  navigation.keepFocus()
  const { place, selection, following } = navigation
  return {
    route: hashOf(place).slice('#/'.length),
    object: selection?.type === 'object' ? { ...selection.reference } : undefined,
    story: following.follow,
    machine,
    pastTime: soughtAt.value,
  }
}
