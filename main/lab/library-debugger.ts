import { inspect } from 'node:util'
import type { Bridge } from '../../preload/contract/bridge.ts'
import { targetId, type TargetComponent } from '../../preload/contract/debugger.ts'
import { parseDuration } from '../api/machinery/time.ts'
import type { TestDebugger } from './library-types.d.ts'

/** A test's step can arrive before the watch event of its last write, or a controller's batching delay. */
const itemWaitsMs = [20, 200, 1_000, 3_780]

/** `inTurn` keeps work from overlapping an `advance`. */
export function testDebugger(
  bridge: () => Bridge,
  inTurn: <T>(work: () => Promise<T>) => Promise<T>,
  advance: (duration: number | string) => Promise<void>,
): TestDebugger {
  const call: Bridge['call'] = async (name, argument) => bridge().call(name, argument)
  const isEmpty = async (id: string): Promise<boolean> =>
    (await call('debugger.get', null)).holds.some(({ target, length }) => target.id === id && length === 0)
  return {
    async targets() {
      const { targets } = await call('debugger.get', null)
      return Object.entries(targets).flatMap(([component, names]) =>
        names.map((name) => targetId(component as TargetComponent, name)),
      )
    },
    async state() {
      const { holds, delays, breakpoints, hit } = await call('debugger.get', null)
      return { holds, delays, breakpoints, hit }
    },
    hold: async (target) => void (await call('debugger.hold', { target })),
    release: async (target) => void (await call('debugger.release', { target })),
    releaseAll: async () => void (await call('debugger.releaseAll', null)),
    step: (target, key) =>
      inTurn(async () => {
        for (const [index, waitMs] of itemWaitsMs.entries())
          if (index === 0 || (await isEmpty(target))) await advance(waitMs)
        return call('debugger.step', { target, key })
      }),
    async delayWatch(target, delay) {
      const delayMs = typeof delay === 'string' ? parseDuration(delay) : delay
      if (delayMs === undefined)
        throw new RangeError(`a delay is milliseconds or text such as "30s", not ${inspect(delay)}`)
      await call('debugger.delayWatch', { target, delayMs })
    },
    addBreakpoint: async (options) => (await call('debugger.addBreakpoint', options)).id,
    removeBreakpoint: async (id) => void (await call('debugger.removeBreakpoint', { id })),
    runToBreakpoint: (limit = '5m') =>
      inTurn(async () => {
        await advance(limit)
        const { hit } = await call('debugger.get', null)
        if (!hit) throw new Error(`no breakpoint was hit within ${limit}${typeof limit === 'number' ? ' ms' : ''}`)
        return hit
      }),
    resume: () => inTurn(async () => void (await call('time.resume', null))),
  }
}
