import { inspect } from 'node:util'
import type { Bridge } from '../../preload/contract/bridge.ts'
import type { BranchProgress, ExactMoment } from '../../preload/contract/moment.ts'
import { parseDuration } from '../api/machinery/time.ts'
import { branchLab, currentMoment } from './branches/branch.ts'
import { labOptionsOf, parseServeFlags, type ServeFlags } from './flags.ts'
import { Lab } from './lifecycle/lab.ts'
import { testAddons } from './library-addons.ts'
import { testDebugger } from './library-debugger.ts'
import { testFaults } from './library-faults.ts'
import type {
  Problem,
  RehearseOptions,
  RehearseReport,
  StartLabOptions,
  TestLab,
  TestTraffic,
} from './library-types.d.ts'
import { labProblems } from './problems/lab-problems.ts'

const optionNames = [
  'spec',
  'nodes',
  'seed',
  'speed',
  'cloud',
  'kubernetesVersion',
  'allowDownloads',
  'allowCalls',
  'mirrors',
  'unknownImages',
  'addons',
  'trust',
]
const advanceMsMax = 24 * 3_600_000

/** The package's entry: a lab for other projects' tests. */
export async function startLab(options: StartLabOptions = {}): Promise<TestLab> {
  const argv = Object.entries(options).flatMap(([name, value]) => {
    if (!optionNames.includes(name)) throw new TypeError(`unknown option "${name}"; use ${optionNames.join(', ')}`)
    if (value === undefined || value === false || name === 'addons') return []
    if (name === 'allowDownloads') return [value].flat().map((origin) => `--allow-downloads=${origin}`)
    if (name === 'allowCalls') return [value].flat().map((origin) => `--allow-calls=${origin}`)
    if (name === 'kubernetesVersion') return `--kubernetes-version=${value}`
    if (name === 'unknownImages') return `--unknown-images=${value}`
    if (name === 'mirrors') return Object.entries(value as object).map(([origin, url]) => `--mirror=${origin}=${url}`)
    return value === true ? `--${name}` : `--${name}=${value}`
  })
  const flags = (await parseServeFlags(['--ephemeral', '--headless', ...argv])) as ServeFlags
  const addons = [options.addons ?? []].flat()
  if (addons.length > 0) addons.forEach((await import('./addons/addons.ts')).addonName)
  const lab = new Lab(labOptionsOf(flags, 'server', Date.now()))
  try {
    const { phase, cause } = await lab.start()
    if (phase !== 'ready') throw new Error(`the lab did not become ready: ${cause}`)
    const started = testLab(lab)
    for (const name of addons) await started.addons.enable(name)
    return started
  } catch (error) {
    await lab.dispose()
    throw error
  }
}

/** Rehearses manifests in clusters of its own, as `orrery rehearse` does. */
export async function rehearse(options: RehearseOptions): Promise<RehearseReport> {
  return (await import('./library-rehearse.ts')).rehearseFiles(options)
}

function testLab(lab: Lab): TestLab {
  const stop = (): Promise<void> => lab.dispose()
  let previous: Promise<unknown> = Promise.resolve()
  // One at a time: the end of one advance would resume the clock under another.
  const inTurn = <T>(work: () => Promise<T>): Promise<T> => {
    const done = previous.then(work)
    previous = done.catch(() => {})
    return done
  }
  const advanceInTurn: TestLab['advance'] = (duration) => inTurn(() => advance(lab, duration))
  const bridge = (): Bridge => {
    if (!lab.bridge) throw new Error('the lab has stopped')
    return lab.bridge
  }
  // Later inputs may share the time that `now` returned, so its exact moment is kept.
  const moments = new Map<number, ExactMoment>()
  return {
    kubeconfig: lab.state.kubeconfigPath,
    server: lab.state.server,
    advance: advanceInTurn,
    async now() {
      const moment = await currentMoment(lab)
      moments.set(moment.time, moment)
      return moment.time
    },
    async branch(at, { signal, onProgress } = {}) {
      const time = at instanceof Date ? at.getTime() : at
      if (!Number.isFinite(time))
        throw new TypeError(`a time is a Date or milliseconds as from "await lab.now()", not ${inspect(at)}`)
      const options = { signal, onProgress: onProgress && (({ fraction }: BranchProgress) => onProgress(fraction)) }
      return testLab(await branchLab(lab, moments.get(time) ?? { time }, options))
    },
    async notSimulated() {
      return (await bridge().call('observe.noteList', null)).entries
    },
    async problems({ namespace, showSecrets, bisect, signal, ...others } = {}) {
      const [unknown] = Object.keys(others)
      if (unknown) throw new TypeError(`unknown option "${unknown}"; use namespace, showSecrets, bisect, signal`)
      if (namespace !== undefined && (typeof namespace !== 'string' || namespace === ''))
        throw new TypeError(`a namespace is a name, not ${inspect(namespace)}`)
      bridge()
      const options = { namespace, showSecrets: showSecrets === true }
      const list = await labProblems(lab, options)
      const { problems, errors, incomplete, unchecked } =
        bisect === true
          ? await (await import('./bisect/listed.ts')).withSearches(lab, list, { ...options, signal })
          : list
      if (incomplete && errors === 0) throw new Error(`the objects cannot be checked: ${unchecked[0]?.message}`)
      // Drops the keys without a value, as `--json` does.
      return JSON.parse(JSON.stringify(problems)) as Problem[]
    },
    async assumed() {
      bridge()
      const { assumed, incomplete, unchecked } = await labProblems(lab, {})
      if (incomplete) throw new Error(`the objects cannot be checked: ${unchecked[0]?.message}`)
      return assumed
    },
    rehearse: async (options = {}) => (await import('./library-rehearse.ts')).rehearseLab(lab, options),
    traffic: testTraffic(lab),
    faults: testFaults(bridge, lab.spec.cloud !== undefined, () => advanceInTurn(1)),
    debugger: testDebugger(bridge, inTurn, (duration) => advance(lab, duration)),
    addons: testAddons(lab, inTurn, advanceInTurn),
    stop,
    [Symbol.asyncDispose]: stop,
  }
}

function testTraffic(lab: Lab): TestTraffic {
  const call: Bridge['call'] = (name, argument) =>
    lab.bridge?.call(name, argument) ?? Promise.reject(new Error('the lab has stopped'))
  return {
    async start({ target, ...options }) {
      return (await call('traffic.start', { ...options, target: { namespace: 'default', ...target } })).id
    },
    change: async (id, rate) => void (await call('traffic.change', { id, rate })),
    stop: async (id) => void (await call('traffic.stop', { id })),
    async results(id, { from, to } = {}) {
      if (!Number.isInteger(id)) throw new TypeError(`an id is what "traffic.start" returned, not ${inspect(id)}`)
      return (await call('traffic.results', { id, from, to }))[0]!.summary
    },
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
    const isAtBreakpoint = async (): Promise<boolean> => (await bridge.call('debugger.get', null)).hit !== null
    if (await isAtBreakpoint()) return
    await bridge
      .call('time.step', { durationMs })
      .finally(async () => (await isAtBreakpoint()) || bridge.call('time.resume', null))
  } catch (cause) {
    throw lab.state.phase === 'ready' ? cause : new Error('the lab has stopped', { cause })
  }
}
