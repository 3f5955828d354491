import type { Placeholder } from '../../api/contracts/new-image.ts'
import type { ChangeListener } from '../../control-plane/apiserver/registry/store.ts'
import type { ApiServer } from '../../control-plane/apiserver/server.ts'
import type { Machine } from '../../kernel/machine.ts'
import { FileError } from '../../node/file-error.ts'
import type { FileSystem } from '../../node/runtime/files/file-system.ts'
import { FileInode } from '../../node/runtime/files/inode.ts'
import { ProgramExit, type Program } from '../../node/runtime/processes/program.ts'
import { runtimeState } from '../../node/runtime/state.ts'
import { installedVersion } from '../../node-commands/packages/package-database.ts'
import { changeLine, isUserRequest } from './change-line.ts'
import { commandLine, isRecordedTool } from './command-line.ts'
import type { WorkingCalls } from './grading/command.ts'
import { objectsOf, type Objects } from './grading/objects.ts'
import { recordStart } from './grading/recorder.ts'
import { StartState } from './grading/start-state.ts'

const helpersPath = '/opt/orrery/lesson.sh'
export const historyPath = '/opt/orrery/history'
export const historyBytesMax = 256 * 1024
const lineMax = 1_000
const newline = 10
const encoder = new TextEncoder()

/**
 * A log of users' API writes and commands, one per line, for lesson checks. It is a file on the first control-plane
 * node, so it is stored with the lab. It is written only if a lesson has installed its helpers.
 */
export class History {
  readonly #machine: () => Machine | undefined
  readonly #objects: () => Objects | undefined
  /** When a write last found no helpers. Writes that share a commit look only once. */
  #bareAt: number | undefined
  readonly #start = (): StartState | undefined => StartState.of(this.#machine())

  constructor(machine: () => Machine | undefined, apiServer: () => Pick<ApiServer, 'cacheOf'> | undefined) {
    this.#machine = machine
    this.#objects = () => objectsOf(apiServer())
  }

  readonly recordChange: ChangeListener = (context, resource, change) => {
    const byUser = isUserRequest(context)
    if (byUser && this.#isWanted()) this.#append(() => changeLine(context, resource, change))
    recordStart(this.#start, this.#objects, context, byUser, resource, change)
  }

  async gradeCommand(
    machines: ReadonlyMap<string, Machine>,
    calls: WorkingCalls,
    placeholders: () => readonly Placeholder[],
  ): Promise<Program> {
    const { gradeCommand } = await import('./grading/command.ts')
    return gradeCommand(() => this.#machine()!, this.#objects, machines, calls, placeholders)
  }

  recordKubeletStart(machine: Machine): void {
    this.#append(() => `start ${machine.name} kubelet ${installedVersion(runtimeState(machine).files, 'kubelet')}`)
  }

  /** Wraps a program so that its successful runs are recorded. */
  recorded(machine: string, name: string, program: Program): Program {
    if (!isRecordedTool(name)) return program
    return async (context) => {
      const ended = (code: number): number => {
        if (code === 0 && context.actor !== 'workload')
          this.#append(() => commandLine(machine, name, context.argv.slice(1)))
        return code
      }
      try {
        return ended(await program(context))
      } catch (error) {
        if (error instanceof ProgramExit) ended(error.code)
        throw error
      }
    }
  }

  #isWanted(): boolean {
    const machine = this.#machine()
    if (!machine || this.#bareAt === machine.kernel.now()) return false
    if (hasHelpers(runtimeState(machine).files)) return true
    this.#bareAt = machine.kernel.now()
    return false
  }

  #append(describe: () => string | undefined): void {
    const machine = this.#machine()
    if (!machine) return
    const { files, kept } = runtimeState(machine)
    if (!hasHelpers(files)) return
    const text = describe()
    if (text === undefined) return
    const line = encoder.encode(`${text.slice(0, lineMax).replace(/\p{Cc}/gu, ' ')}\n`)
    const found = files.find(historyPath, false)
    const file = found?.kind === 'file' ? found : new FileInode()
    if (file !== found) files.place(historyPath, file)
    // Exempt from the disk's capacity, because a lesson may fill the disk.
    file.medium = undefined
    if (file.size + line.length > historyBytesMax) {
      const newest = file.slice(file.size - historyBytesMax / 2, file.size)
      file.replace(newest.slice(newest.indexOf(newline) + 1))
    }
    file.writeAt(file.size, line)
    file.mtime = machine.kernel.now()
    kept.markEdited()
  }
}

function hasHelpers(files: FileSystem): boolean {
  try {
    return files.exists(helpersPath)
  } catch (error) {
    // /opt may be a file or a loop of links, which must not fail the user's request.
    if (error instanceof FileError) return false
    throw error
  }
}
