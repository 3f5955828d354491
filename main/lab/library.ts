import { parseDuration } from '../api/machinery/time.ts'
import { labOptionsOf, parseServeFlags, type ServeFlags } from './flags.ts'
import { Lab } from './lab.ts'
import type { StartLabOptions, TestLab } from './library-types.d.ts'

const optionNames = ['spec', 'nodes', 'seed', 'speed', 'cloud', 'allowDownloads', 'mirrors', 'unknownImages']
const advanceMsMax = 24 * 3_600_000

/** The package's entry: a lab for other projects' tests. */
export async function startLab(options: StartLabOptions = {}): Promise<TestLab> {
  const argv = Object.entries(options).flatMap(([name, value]) => {
    if (!optionNames.includes(name)) throw new TypeError(`unknown option "${name}"; use ${optionNames.join(', ')}`)
    if (value === undefined || value === false) return []
    if (name === 'allowDownloads') return [value].flat().map((origin) => `--allow-downloads=${origin}`)
    if (name === 'unknownImages') return `--unknown-images=${value}`
    if (name === 'mirrors') return Object.entries(value as object).map(([origin, url]) => `--mirror=${origin}=${url}`)
    return value === true ? `--${name}` : `--${name}=${value}`
  })
  const flags = (await parseServeFlags(['--ephemeral', ...argv])) as ServeFlags
  const lab = new Lab(labOptionsOf(flags, 'server', Date.now()))
  const stop = (): Promise<void> => lab.dispose()
  try {
    const { phase, cause } = await lab.start()
    if (phase !== 'ready') throw new Error(`the lab did not become ready: ${cause}`)
  } catch (error) {
    await stop()
    throw error
  }
  let previous: Promise<void> = Promise.resolve()
  return {
    kubeconfig: lab.state.kubeconfigPath,
    server: lab.state.server,
    // One at a time: the end of one would resume the clock under another.
    advance: (duration) => (previous = previous.catch(() => {}).then(() => advance(lab, duration))),
    stop,
    [Symbol.asyncDispose]: stop,
  }
}

async function advance(lab: Lab, duration: number | string): Promise<void> {
  const { bridge } = lab
  const durationMs = typeof duration === 'string' ? parseDuration(duration) : duration
  if (!(durationMs && durationMs > 0 && durationMs <= advanceMsMax))
    throw new RangeError(`a duration is milliseconds or text such as "5m", above 0 and at most 24h, not "${duration}"`)
  if (!bridge) throw new Error('the lab has stopped')
  try {
    await bridge.call('time.pause', null)
    await bridge.call('time.step', { durationMs }).finally(() => bridge.call('time.resume', null))
  } catch (cause) {
    throw lab.state.phase === 'ready' ? cause : new Error('the lab has stopped', { cause })
  }
}
