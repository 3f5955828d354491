import { describe, expect, test } from 'vitest'
import type { Host } from './host.ts'
import { nodeHost } from './host.node.ts'
import { Kernel } from './kernel.ts'
import { Pacer } from './pacer.ts'

/** A kernel and a pacer with a fake wall clock. */
function lab(): { kernel: Kernel; pacer: Pacer; advanceWall: (ms: number) => Promise<void> } {
  let wall = 1_000
  let wake: (() => void) | undefined
  let wakeAt = Infinity
  const host: Host = {
    ...nodeHost,
    wallNow: () => wall,
    wallWait(delayMs, fn) {
      wake = fn
      wakeAt = wall + delayMs
      return () => {
        wake = undefined
      }
    },
  }
  const kernel = new Kernel({ host, seed: 1, epoch: 0 })
  const pacer = new Pacer(kernel, host)
  const settle = async (): Promise<void> => {
    for (let executed = -1; executed !== kernel.executed;) {
      executed = kernel.executed
      await new Promise((resolve) => setTimeout(resolve, 5))
      await new Promise((resolve) => setImmediate(resolve))
    }
  }
  return {
    kernel,
    pacer,
    async advanceWall(ms) {
      const until = wall + ms
      await settle()
      while (wake && wakeAt <= until) {
        wall = Math.max(wall, wakeAt)
        const due = wake
        wake = undefined
        due()
        await settle()
      }
      wall = until
      await settle()
    },
  }
}

function ticking(kernel: Kernel): () => number {
  let ticks = 0
  const tick = (): void => {
    ticks++
    kernel.schedule(100, tick)
  }
  kernel.schedule(100, tick)
  return () => ticks
}

describe('pacer', () => {
  test('advances virtual time with the wall clock, scaled by its speed', async () => {
    const { kernel, pacer, advanceWall } = lab()
    const ticks = ticking(kernel)
    pacer.resume()
    await advanceWall(1_000)
    expect(ticks()).toBe(10)
    pacer.setSpeed(5)
    await advanceWall(1_000)
    expect(ticks()).toBe(60)
  })

  test('runs at full speed until a late run has caught up', async () => {
    const { kernel, pacer, advanceWall } = lab()
    const ticks = ticking(kernel)
    pacer.resume(30_000)
    await advanceWall(0)
    expect(ticks()).toBe(300)
  })

  test('continues immediately when it is resumed while catching up', async () => {
    const { kernel, pacer, advanceWall } = lab()
    const ticks = ticking(kernel)
    kernel.schedule(1_050, () => pacer.resume())
    pacer.resume(30_000)
    await advanceWall(1_000)
    expect(ticks()).toBe(20)
  })

  test('runs no events while paused, except for steps', async () => {
    const { kernel, pacer, advanceWall } = lab()
    const ticks = ticking(kernel)
    await advanceWall(5_000)
    expect(ticks()).toBe(0)
    await pacer.step(3)
    expect(ticks()).toBe(3)
    await pacer.stepTo(kernel.now() + 250)
    expect(ticks()).toBe(5)
  })

  test('wakes for an input, and stamps it with the current target time', async () => {
    const { kernel, pacer, advanceWall } = lab()
    pacer.resume()
    await advanceWall(700)
    let at = -1
    kernel.input(
      'test',
      null,
      () => {
        at = kernel.now()
      },
      pacer.stamp(),
    )
    await advanceWall(0)
    expect(at).toBe(700)
  })

  test('runs an input while the run is behind, without waiting to catch up', async () => {
    const { kernel, pacer, advanceWall } = lab()
    const ticks = ticking(kernel)
    let at = -1
    kernel.schedule(250, () => kernel.input('ask', null, () => void (at = kernel.now()), pacer.stamp()))
    pacer.resume(30_000)
    await advanceWall(0)
    expect(at).toBe(325)
    expect(ticks(), 'catches up afterwards').toBe(300)
  })

  test('an input that was stamped while the run was behind does not wait after a resume', async () => {
    const { kernel, pacer, advanceWall } = lab()
    const received: string[] = []
    pacer.resume(30_000)
    kernel.input('first', null, () => void received.push('first'), pacer.stamp())
    pacer.pause()
    pacer.resume()
    kernel.input('second', null, () => void received.push('second'), pacer.stamp())
    await advanceWall(0)
    expect(received).toEqual(['first', 'second'])
  })

  test('queued inputs share an instant, up to 32 of them within 20 ms', () => {
    let wall = 0
    const host = { ...nodeHost, wallNow: () => wall }
    const pacer = new Pacer(new Kernel({ host, seed: 1, epoch: 0 }), host)
    pacer.resume()
    const stamps = [1, ...Array(32).fill(2), 22, 23].map((time) => {
      wall = time
      return pacer.stamp()
    })
    expect(stamps).toEqual([...Array(32).fill(1), 2, 2, 23])
  })

  test('no input overtakes another when the run has caught up', async () => {
    const { kernel, pacer, advanceWall } = lab()
    const received: string[] = []
    kernel.schedule(1, () => {})
    pacer.resume(60)
    kernel.input('ask', null, () => void received.push('ask'), pacer.stamp())
    await advanceWall(0)
    kernel.input('cancel', null, () => void received.push('cancel'), pacer.stamp())
    await advanceWall(500)
    expect(received).toEqual(['ask', 'cancel'])
  })

  test('runs events that are due within 2 ms without waiting for a timer', async () => {
    const { kernel, pacer, advanceWall } = lab()
    pacer.resume()
    await advanceWall(10)
    let answered = false
    kernel.input(
      'ask',
      null,
      () => kernel.schedule(0.4, () => kernel.schedule(0.9, () => (answered = true))),
      pacer.stamp(),
    )
    await advanceWall(0)
    expect(answered).toBe(true)
  })

  test.each([8 * 3_600_000, -3_600_000])('ignores a jump of the wall clock by %d ms', (jumpMs) => {
    let wall = 0
    const host = { ...nodeHost, wallNow: () => wall }
    const pacer = new Pacer(new Kernel({ host, seed: 1, epoch: 0 }), host)
    pacer.resume()
    const targets = [1_000, jumpMs, 1_000].map((ms) => ((wall += ms), pacer.target()))
    expect(targets).toEqual([1_000, 1_000, 2_000])
  })

  test('slews away a lead over the wall clock, then returns to its speed', async () => {
    const { pacer, advanceWall } = lab()
    pacer.resume()
    pacer.slew(1_000)
    await advanceWall(5_000)
    expect(pacer.target()).toBe(4_500)
    await advanceWall(15_000)
    expect(pacer.target()).toBe(19_000)
  })

  test('steps right after a pause, while its last slice still runs', async () => {
    const { kernel, pacer } = lab()
    ticking(kernel)
    pacer.resume(1_000)
    pacer.pause()
    await pacer.stepTo(5_000)
    expect(kernel.now()).toBe(5_000)
  })

  test('rejects invalid speeds', () => {
    expect(() => lab().pacer.setSpeed(0)).toThrow('speed must be above 0')
  })
})
