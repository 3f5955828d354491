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
const withdrawn = 'The user has turned assistants off, or opened another lab.'

/** Leaves the keyboard's focus alone, so that an Enter meant for an editor does not run the command. */
async function suggest(line: string, isAllowed: () => boolean): Promise<string> {
  const terminals = useTerminals()
  const focused = document.activeElement
  let id = terminals.activeId
  terminals.reveal()
  for (const waitMs of promptWaitsMs) {
    if (waitMs > 0) await new Promise((resolve) => setTimeout(resolve, waitMs))
    if (!isAllowed()) throw new Error(withdrawn)
    id ||= terminals.activeId
    if (id !== terminals.activeId) break
    const machine = terminals.emptyNodePrompts.get(id)?.()
    if (performance.now() - typedAt < echoMs || machine === undefined) continue
    if (focused instanceof HTMLElement) focused.focus()
    typedAt = performance.now()
    await terminals.suggest(id, line)
    return machine
  }
  throw new Error('The open terminal is not at a node’s empty prompt. Give the user the command in words.')
}

/** Returns where the user is afterwards. */
export async function perform(request: WindowRequest, isAllowed: () => boolean): Promise<WindowPlace> {
  if (!isAllowed()) throw new Error(withdrawn)
  const { emptyNodePrompts, activeId } = useTerminals()
  let machine = emptyNodePrompts.get(activeId)?.()
  const navigation = useNavigation()
  if (request.type === 'view') navigation.open(placeOf(request.route))
  else if (request.type === 'object') navigation.selectObject(request.object)
  else if (request.type === 'story') usePlayer().open(request.id)
  else if (request.type === 'command') machine = await suggest(request.line, isAllowed)
  const { place, selection, following } = navigation
  return {
    route: hashOf(place).slice('#/'.length),
    object: selection?.type === 'object' ? { ...selection.reference } : undefined,
    story: following.follow,
    machine,
    pastTime: soughtAt.value,
  }
}
