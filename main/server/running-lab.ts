/** Finds the running lab that a command is about. */
import { dirname, resolve } from 'node:path'
import { holderOf } from '../lab/checkpoints/control.ts'
import { LabUsageError } from '../lab/errors/usage-error.ts'
import { homeFolder } from '../lab/host/paths.ts'
import { kubeconfigPaths } from '../lab/remote/client/kubeconfig.ts'
import { LabStore } from '../lab/store/lab-store.ts'
import { lockHolder } from '../lab/store/lock.ts'

export const answerTimeoutMs = 60_000

export interface RunningLab {
  readonly name: string
  readonly folder: string
  readonly pid: number
}

function storedLab(name: string): RunningLab {
  const folder = new LabStore(homeFolder()).folderOf(name)
  const pid = lockHolder(homeFolder(), name)
  // A lab that started for a moment would restart its containers, and most findings take a minute to appear.
  if (pid === undefined) throw new Error(`lab "${name}" is not running; start it with: orrery serve --lab ${name}`)
  if (holderOf(folder) !== pid) throw new Error(`lab "${name}" is in use by process ${pid} and has not started`)
  return { name, folder, pid }
}

/** The lab whose folder holds one of these files. It may be a lesson's, a branch or an ephemeral lab. */
export function labBeside(files: readonly string[]): RunningLab | undefined {
  return files.flatMap((file) => {
    const folder = dirname(resolve(file))
    const pid = holderOf(folder)
    return pid === undefined ? [] : { name: folder, folder, pid }
  })[0]
}

function defaultLab(otherWay: string): RunningLab {
  const { ORRERY_CONSOLE, ORRERY_LAB, KUBECONFIG } = process.env
  if (ORRERY_CONSOLE) {
    const lab = labBeside([ORRERY_CONSOLE])
    if (!lab) throw new Error('the lab of this shell is not running')
    return lab
  }
  const lab = ORRERY_LAB ? storedLab(ORRERY_LAB) : labBeside(KUBECONFIG ? kubeconfigPaths() : [])
  if (lab) return lab
  const names = new LabStore(homeFolder()).list().flatMap(({ name, usedBy }) => (usedBy ? name : []))
  if (names.length > 1) throw new LabUsageError(`several labs are running; name one of ${names.join(', ')}`)
  if (!names[0]) throw new Error(`no lab is running; start one${otherWay}`)
  return storedLab(names[0])
}

/** Without a name, the lab of this shell, or the only one that runs. `otherWay` ends the error if none does. */
export const runningLab = (name: string | undefined, otherWay = ''): RunningLab =>
  name === undefined ? defaultLab(otherWay) : storedLab(name)
