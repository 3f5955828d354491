import { performAddonRequest } from './addons/requests.ts'
import type { TestAddons } from './library-types.d.ts'
import type { Lab } from './lifecycle/lab.ts'

const startSecondsMax = 300
const stepSeconds = 2

/** `inTurn` keeps a request apart from `advance`, which pauses the lab. */
export function testAddons(
  lab: Lab,
  inTurn: <T>(work: () => Promise<T>) => Promise<T>,
  advance: (durationMs: number) => Promise<void>,
): TestAddons {
  const request = (addon: 'list' | 'enable' | 'disable', name?: string): ReturnType<TestAddons['list']> =>
    inTurn(() =>
      lab.bridge ? performAddonRequest(lab, { addon, name }) : Promise.reject(new Error('the lab has stopped')),
    )
  return {
    list: () => request('list'),
    async enable(name) {
      let addons = await request('enable', name)
      for (let seconds = 0; addons.find((each) => each.name === name)!.status === 'starting'; seconds += stepSeconds) {
        if (seconds >= startSecondsMax)
          throw new Error(`the add-on ${name} is not available after ${startSecondsMax} seconds of the lab's time`)
        await advance(stepSeconds * 1_000)
        addons = await request('list')
      }
    },
    disable: async (name) => void (await request('disable', name)),
  }
}
