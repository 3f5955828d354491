import { setTimeout } from 'node:timers/promises'
import type { AddonCalls, AddonState } from '../../../preload/contract/addons.ts'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import type { LabServices } from '../../../preload/contract/services.ts'
import { rethrow } from '../errors/rethrow.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { LabUsageError } from '../errors/usage-error.ts'

export interface AddonRequest {
  readonly addon: 'list' | 'enable' | 'disable'
  readonly name?: string
}

/** Performs a request on a running lab, and returns the add-ons as they are afterwards. */
export async function performAddonRequest(lab: Lab, { addon: verb, name = '' }: AddonRequest): Promise<AddonState[]> {
  const { Addons, addonName } = await import('./addons.ts')
  const { ObjectClient } = await import('../../addons/shared/object-client.ts')
  const { bridge } = lab
  if (!bridge || !lab.state.server) throw new LabUsageError(`the lab is ${lab.state.phase}; try again`)
  const client = new ObjectClient(
    (request) => bridge.call('api.request', request),
    () => setTimeout(200),
  )
  const addons = new Addons(client, lab.options.product, lab.spec)
  if (verb !== 'list') {
    if (await isPaused(bridge)) throw new LabUsageError('the lab is paused; resume it first')
    await (verb === 'enable' ? addons.enable(addonName(name)) : addons.disable(addonName(name)))
  }
  return addons.list()
}

function isPaused(bridge: Bridge): Promise<boolean> {
  let stop: (() => void) | undefined
  return new Promise<boolean>((resolve, reject) => {
    stop = bridge.listen('time.state', null, ({ paused }) => resolve(paused), reject)
  }).finally(() => stop?.())
}

export function addonCalls(lab: () => Lab): Pick<LabServices['calls'], keyof AddonCalls> {
  const perform = (request: AddonRequest): Promise<AddonState[]> => performAddonRequest(lab(), request).catch(rethrow)
  return {
    'addons.list': () => perform({ addon: 'list' }),
    'addons.enable': ({ name }) => perform({ addon: 'enable', name }).then(() => null),
    'addons.disable': ({ name }) => perform({ addon: 'disable', name }).then(() => null),
  }
}
