import type { LabCalls, LabState, NewKindLab, NewLab } from '../../preload/contract/lab.ts'
import type { LabServices } from '../../preload/contract/services.ts'
import { missingOn, onlyLabWorkersMax } from '../../preload/contract/hosts.ts'
import type { ClusterSpec } from '../cluster/spec/spec.ts'
import { Checkpoints } from './checkpoints/checkpoints.ts'
import { checkpointsOf } from './checkpoints/requests.ts'
import type { CurrentLab } from './lifecycle/current-lab.ts'
import { defaultSpec } from './specs/default-spec.ts'
import { Lab } from './lifecycle/lab.ts'
import { unlessBlocked } from './lifecycle/unless-blocked.ts'
import { rethrow } from './errors/rethrow.ts'
import type { SettingsFile } from './store/settings-file.ts'
import { LabStore } from './store/lab-store.ts'
import { specFromTemplate } from './specs/templates.ts'
import { LabUsageError } from './errors/usage-error.ts'
import { deleteNode, withoutWorker, withWorker } from './specs/workers.ts'

type Calls = Pick<LabServices['calls'], Exclude<keyof LabCalls, 'lab.openExternal' | 'lab.recover'>>

/** The window's calls that manage labs. */
export function labCalls(current: CurrentLab<Lab>, settings: SettingsFile): Calls {
  const launch = current.lab.options
  const store = new LabStore(launch.home)
  const isCurrent = (name: string): boolean => !current.state.ephemeral && current.state.name === name

  const open = (name: string): Promise<void> => {
    const { home, product, host, downloads, unknownImages } = launch
    const preferred = settings.get().speed
    const speed = typeof preferred === 'number' && preferred >= 0 ? preferred : launch.speed
    // --port and --kubeconfig belong to the lab they were given for.
    const isLaunchLab = name === launch.name && !launch.ephemeral
    const options = isLaunchLab
      ? launch
      : { name, home, product, host, downloads, unknownImages, speed, ephemeral: false, port: 0 }
    const spec = store.specOf(name) ?? defaultSpec(name)
    return current.switchTo(new Lab({ ...options, spec, safe: false, launchedAt: Date.now() }))
  }
  const checkWorkers = (count: number): void => {
    if (missingOn(launch.host, 'savedLabs') && count > onlyLabWorkersMax)
      throw new LabUsageError(`more than ${onlyLabWorkersMax} workers need the desktop app`)
  }
  const replace = async (request: NewLab | NewKindLab): Promise<void> => {
    const { own } = current
    const spec = await specOf({ ...request, name: own.options.name })
    checkWorkers(spec.machines.filter(({ role, jumpBox }) => role === 'worker' && !jumpBox).length)
    // A lab that has only been behind lessons has no folder yet.
    own.create()
    await current.leave()
    if (!own.options.ephemeral) {
      await eraseCluster(own, 'a new cluster replaced it').catch((error: unknown) => {
        current.launch()
        throw error
      })
      own.setSpec(spec)
      own.release()
    }
    await current.switchTo(new Lab({ ...own.options, spec, safe: false, launchedAt: Date.now() }))
  }
  const whileStopped = async (work?: () => Promise<void> | void): Promise<void> => {
    await current.lab.stop()
    try {
      await work?.()
    } finally {
      current.launch()
    }
  }
  const change = (work: (lab: Lab) => Promise<void>): Promise<LabState> =>
    current.exclusive(work).then(() => current.state, rethrow)
  const ready = (): Promise<LabState> => current.ready().catch((error: Error) => rethrow(current.lab.error ?? error))
  const restart = (safe: boolean, work?: (lab: Lab) => Promise<void>): Promise<LabState> =>
    change((lab) => {
      lab.safe = safe
      return whileStopped(() => work?.(lab))
    }).then(ready)

  return {
    'lab.list': () => store.list(),
    'lab.restart': () => restart(false),
    'lab.safeStart': () => restart(true),
    'lab.reset': () => restart(false, (lab) => eraseCluster(lab, 'its reset')),
    'lab.create': (request) =>
      change(async () => {
        // Looking at the example must not cost the user their only lab.
        const isExample = 'template' in request && request.template === 'example'
        if (missingOn(launch.host, 'savedLabs') && !isExample) return replace(request)
        const workspace = 'kindConfig' in request && request.copiesWorkspace ? current.own.workspace : undefined
        await store.create(request.name, await specOf(request), workspace)
        await open(request.name)
      }),
    'lab.switch': ({ name }) =>
      change(async () => {
        if (!isCurrent(name)) await open(name)
      }),
    'lab.rename': ({ name, to }) =>
      change(async () => {
        if (!isCurrent(name)) return store.rename(name, to)
        store.checkAvailable(to)
        store.specOf(name)
        await current.leave()
        await store.rename(name, to).catch((error: unknown) => {
          current.launch()
          throw error
        })
        await open(to)
      }),
    'lab.duplicate': ({ name, to }) =>
      change(async (lab) => {
        if (!isCurrent(name)) return store.duplicate(name, to)
        store.checkAvailable(to)
        await whileStopped(() => {
          lab.release()
          return store.duplicate(name, to)
        })
      }),
    'lab.delete': ({ name }) =>
      change(async () => {
        if (isCurrent(name)) throw new LabUsageError(`lab "${name}" is open; switch to another lab first`)
        await store.delete(name)
      }),
    'lab.addWorker': () =>
      change(async (lab) => {
        checkStored(lab)
        const spec = withWorker(lab.spec)
        checkWorkers(spec.machines.filter(({ role }) => role === 'worker').length)
        await whileStopped(() => lab.setSpec(spec))
      }),
    'lab.removeWorker': ({ node }) =>
      change(async (lab) => {
        checkStored(lab)
        const spec = withoutWorker(lab.spec, node)
        const { bridge } = lab
        if (!bridge) throw new LabUsageError('start the lab before removing a worker')
        await checkpointsOf(current).keepCluster(`node "${node}" was removed`)
        await unlessBlocked(lab, () => deleteNode(bridge, node))
        await whileStopped(() => lab.setSpec(spec))
      }),
  }
}

/** Erases a stopped lab's cluster. A stored one goes into Recently deleted, as its state `before` this change. */
async function eraseCluster(lab: Lab, before: string): Promise<void> {
  lab.acquire()
  const spec = { ...lab.spec, name: lab.options.name }
  if (!lab.options.ephemeral) await new Checkpoints(lab.folder).removeCluster(spec, before)
  lab.erase()
}

async function specOf(request: NewLab | NewKindLab): Promise<ClusterSpec> {
  if (!('kindConfig' in request)) return specFromTemplate(request)
  const { kindSpec } = await import('../cluster/spec/kind-spec.ts')
  return kindSpec(String(request.kindConfig), request.name, 1)
}

function checkStored({ state }: Lab): void {
  if (state.ephemeral) throw new LabUsageError('changing workers restarts the lab, which would erase an ephemeral lab')
}
