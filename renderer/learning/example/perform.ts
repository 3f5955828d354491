import { until } from '@vueuse/core'
import { zoneOf } from '../../shared/api/node-zone.ts'
import { bridge, call } from '../../shared/bridge/bridge.ts'
import { openLink } from '../../shared/bridge/open-link.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useCommands } from '../../shared/stores/commands.ts'
import { placeOf, useNavigation } from '../../shared/stores/navigation.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import type { Action } from './suggestions.ts'

/** After this long, the user has gone on to something else, and a story must not open. */
const commandWaitMs = 20_000

/** Starts a port forward, or takes the one that runs, and resolves with its address. */
function forwardedUrl(target: NonNullable<Action['page']>): Promise<string> {
  let stop: (() => void) | undefined
  let isStarted = false
  return new Promise<string>((resolve, reject) => {
    stop = bridge().listen(
      'forward.state',
      null,
      (forwards) => {
        const found = forwards.find(
          ({ namespace, object }) => namespace === target.namespace && object === target.object,
        )
        if (found?.url) resolve(found.url)
        else if (!isStarted) call('forward.start', target).catch(reject)
        else if (found?.error) reject(new Error(found.error))
        isStarted = true
      },
      reject,
    )
  }).finally(() => stop?.())
}

/** Does what a suggestion's button says, with the window's own terminal, faults and views. */
export async function perform({ command, power, page, view, tellsCall }: Action): Promise<void> {
  const commands = useCommands()
  const earlier = new Set(commands.all.map(({ id }) => id))
  if (command) await useTerminals().run(command)
  if (power) {
    const nodes = useCluster().nodes.filter((node) => zoneOf(node) === power.zone)
    if (nodes.length === 0) throw new Error(`The zone ${power.zone} has no node.`)
    for (const { metadata } of nodes)
      await call(power.isOn ? 'faults.powerOn' : 'faults.powerOff', { machine: metadata.name })
  }
  if (page) await openLink(await forwardedUrl(page))
  if (view) useNavigation().open(placeOf(`#/${view}`))
  if (!tellsCall) return
  const ended = (): string | undefined =>
    commands.all.find(({ id, exitCode }) => !earlier.has(id) && exitCode !== undefined)?.id
  const id = await until(ended).toBeTruthy({ timeout: commandWaitMs })
  if (!id) return
  usePlayer().open(id, undefined, 'story')
  // The user may be typing the next command by now.
  useNavigation().keepFocus()
}
