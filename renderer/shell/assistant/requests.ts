import type { WindowPlace, WindowRequest } from '../../../preload/contract/assistant.ts'
import { soughtAt } from '../../shared/bridge/past.ts'
import { hashOf, placeOf, useNavigation } from '../../shared/stores/navigation.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'

/** A terminal that was hidden needs a moment to draw its prompt. */
const promptWaitsMs = [0, 200, 500, 1_000]
/** Until its echo arrives, a prompt with a suggestion still looks empty. */
const echoMs = 1_000
let typedAt = -Infinity

/** Leaves the keyboard's focus alone, so that an Enter meant for an editor does not run the command. */
async function suggest(line: string): Promise<void> {
  const terminals = useTerminals()
  const focused = document.activeElement
  terminals.reveal()
  for (const waitMs of promptWaitsMs) {
    if (waitMs > 0) await new Promise((resolve) => setTimeout(resolve, waitMs))
    if (performance.now() - typedAt < echoMs || !terminals.emptyNodePrompts.get(terminals.activeId)?.()) continue
    if (focused instanceof HTMLElement) focused.focus()
    typedAt = performance.now()
    return terminals.write(terminals.activeId, line, true)
  }
  throw new Error('The open terminal is not at a node’s empty prompt. Give the user the command in words.')
}

/** Returns where the user is afterwards. */
export async function perform(request: WindowRequest): Promise<WindowPlace> {
  const navigation = useNavigation()
  if (request.type === 'view') navigation.open(placeOf(request.route))
  else if (request.type === 'object') navigation.selectObject(request.object)
  else if (request.type === 'story') usePlayer().open(request.id)
  else if (request.type === 'command') await suggest(request.line)
  const { place, selection, following } = navigation
  return {
    route: hashOf(place).slice('#/'.length),
    object: selection?.type === 'object' ? { ...selection.reference } : undefined,
    story: following.follow,
    pastTime: soughtAt.value,
  }
}
