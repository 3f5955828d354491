import { stackText } from '../kernel/engine-errors.ts'
import type { LabState } from '../../preload/contract/lab.ts'
import { guideId, hidesDiagnosis, type LessonState } from '../../preload/contract/lessons.ts'
import type { LabServices } from '../../preload/contract/services.ts'
import { assistantServices } from './assistant/services.ts'
import { BranchController } from './branches/controller.ts'
import { serveControl } from './checkpoints/control.ts'
import { draftServices } from './drafts/services.ts'
import { exerciseServices } from './exercises/services.ts'
import { afterGuide } from './first-launch.ts'
import { fileServices } from './files/services.ts'
import { lastLesson, lastLessonRecorder } from './lessons/attempts/last-lesson.ts'
import { lessonOf } from './lessons/services.ts'
import { preloadThread } from './lifecycle/cluster-thread.ts'
import { CurrentLab } from './lifecycle/current-lab.ts'
import { MemoryLog } from './help/app-log.ts'
import { helpCalls } from './help/services.ts'
import { Lab, type LabOptions } from './lifecycle/lab.ts'
import { startLab } from './lifecycle/start-lab.ts'
import { answerRead } from './problems/control-request.ts'
import { fixServices } from './problems/fix-services.ts'
import { rehearsalServices } from './rehearsal/services.ts'
import { withRemoteClusters, type RemoteOptions, type SimulationServices } from './remote/services.ts'
import { labServices, type ShellFacts } from './services.ts'
import { SettingsFile, settingsPathIn } from './store/settings-file.ts'
import { Terminals, type TerminalOptions } from './terminals/terminals.ts'
import { limitedTo, requireFeature } from './host-limits.ts'

/** A lab with all that a shell needs to show it. */
export interface OpenLab {
  /** The user's lab; another one after a switch. */
  readonly lab: Lab
  readonly services: LabServices
  readonly terminals: Terminals
  /** The programs in "This computer" tabs, which closing would end. */
  hostPrograms(): Promise<string[]>
  /** Opens files or a folder in place of those that the window shows. It reports a refusal, and need not exist yet. */
  openFiles(paths: readonly string[]): void
  /** Shows the guide in front of the user's lab, unless the user has been welcomed. */
  welcome(): void
  /** Like `welcome`, in place of `lab.start()`. The guide starts first, unless something asks for the user's lab sooner. */
  startBehindGuide(): Promise<LabState>
  /**
   * Like `startBehindGuide`, but the user's lab starts only once no lesson covers it. A link's lesson takes the
   * guide's place, and `linkTried` resolves once it has opened or failed.
   */
  startWhenShown(linkTried?: Promise<void>): void
  /** Follows the user's lab across switches, but not into lessons. */
  onChange(listener: (state: LabState) => void): () => void
  /** Saves the branch as `close` does, and leaves it running: for a page, which can end without time to close. */
  keepBranch(): Promise<void>
  close(): Promise<void>
}

/** Puts a lab together; `lab.start()` is the caller's, so that a window can be shown while it boots. */
export function openLab(options: LabOptions, shell: ShellFacts, remoteOptions: RemoteOptions = {}): OpenLab {
  const current: CurrentLab<Lab> = new CurrentLab(new Lab(options), async (lab) => {
    if (lab === current.own) return terminals.closeHostShells()
    const left = otherTerminals.get(lab)
    otherTerminals.delete(lab)
    await left?.closeHostShells(terminals)
    await left?.closeAll()
  })
  const settings = new SettingsFile(settingsPathIn(options.home), (message) => current.lab.warn(message))
  const terminals = terminalsOf(() => current.own)
  // A lesson, a branch or a replay has its own terminals, so that nothing typed in it reaches the user's lab.
  const otherTerminals = new Map<Lab, Terminals>()
  const shownTerminals = (): Terminals => {
    const { lab, own, state } = current
    if (lab === own) return terminals
    if (!otherTerminals.has(lab)) {
      const options =
        lab === current.branch || lab === current.replay
          ? { idPrefix: `branch${state.generation}-` }
          : { idPrefix: `lesson${state.generation}-`, directory: '/root', jumpHost: lab.options.exam }
      otherTerminals.set(
        lab,
        terminalsOf(() => lab, options),
      )
    }
    return otherTerminals.get(lab)!
  }
  const branches = new BranchController(current)
  const rehearsals = rehearsalServices(current, branches)
  const fixes = fixServices(current, branches, (): boolean => hidesDiagnosis(lessonOf(simulation)))
  const exercises = exerciseServices(current)
  const simulation = labServices(current, shownTerminals, settings, shell, branches, rehearsals, fixes, exercises)
  const assistant = assistantServices({
    current,
    settings,
    trails: branches.trails,
    lesson: () => lessonOf(simulation),
    onRealClusterChange: (listener): (() => void) => remotes.onChange(listener),
    showsRealCluster: (): boolean => remotes.connection() !== undefined,
  })
  const closeControl = serveControl(
    current,
    (request, client) => answerRead(request, current, lessonOf(simulation), settings.get(), client),
    assistant.answer,
  )
  const remotes = withRemoteClusters(simulation, current, remoteOptions)
  const { log = new MemoryLog() } = shell
  const help = helpCalls(current, remotes.connection, log)
  const files = fileServices(current, shell, {
    showsRealCluster: () => remotes.connection() !== undefined,
    openReplay(file) {
      requireFeature(options.host, 'rehearsals')
      void rehearsals.openFile(file)
    },
    lessons: simulation.calls,
  })
  const drafts = draftServices(options.home, () => remotes.connection() !== undefined)
  let isWelcomed = false
  const welcome = async (): Promise<void> => {
    if (isWelcomed || settings.get().welcomed || current.lab !== current.own) return
    // The guide would cover the reason why the lab's folder cannot be used.
    if (current.own.state.phase === 'failed') return
    isWelcomed = true
    try {
      await simulation.calls['lesson.open']({ id: guideId })
      settings.set({ welcomed: true })
    } catch (error) {
      // The user's lab then shows, and offers the guide.
      log.write(`The guide did not open: ${(error as Error).message}`)
    }
  }
  const stopRecording = listenToLesson(simulation)(lastLessonRecorder(options.home))
  let lessonToReopen = shell.reopensLesson ? lastLesson(options.home) : undefined
  const reopenLesson = async (isWanted: boolean): Promise<null> => {
    const id = lessonToReopen
    lessonToReopen = undefined
    if (!id || !isWanted || current.lab !== current.own || current.own.state.phase === 'failed') return null
    try {
      await simulation.calls['lesson.continue']({ id })
    } catch (error) {
      log.write(`The last lesson did not reopen: ${(error as Error).message}`)
    }
    return null
  }
  const keepBranch = (): Promise<void> =>
    branches.keepAtQuit().catch((error: Error) => current.own.warn(`The branch was not saved: ${error.message}`))
  return {
    get lab() {
      return current.own
    },
    services: {
      calls: limitedTo(options.host, {
        ...remotes.services.calls,
        ...help,
        ...files.calls,
        ...assistant.calls,
        ...drafts.calls,
        'lesson.reopen': ({ namesView }) => reopenLesson(!namesView),
      }),
      streams: { ...remotes.services.streams, ...files.streams, ...assistant.streams, ...drafts.streams },
      onFailure: (name, error) => log.write(`${name} failed: ${stackText(error)}`),
    },
    async hostPrograms() {
      const programs = await Promise.all([terminals, ...otherTerminals.values()].map((each) => each.hostPrograms()))
      return [...new Set(programs.flat())]
    },
    terminals,
    openFiles(paths) {
      if (paths.length > 0) void current.startOwn()
      files.opener.open({ paths })
    },
    welcome: () => void welcome(),
    startBehindGuide() {
      const { own } = current
      preloadThread(options.product, options.host)
      if (!isCreated(own)) return own.start()
      return new Promise((resolve, reject) => {
        current.deferOwn(() => startLab(own).then(resolve, reject))
        void welcome().then(() => afterGuide(listenToLesson(simulation), () => void current.startOwn()))
      })
    },
    startWhenShown(linkTried) {
      const { own } = current
      if (!isCreated(own)) return current.launch()
      current.deferOwn(() => startLab(own))
      const startIfShown = (): void => void (current.lab === own && current.startOwn())
      void (linkTried ?? welcome()).then(startIfShown)
    },
    onChange: (listener) => current.onOwnChange(listener),
    keepBranch,
    async close() {
      stopRecording()
      closeControl()
      files.opener.closeAll()
      await Promise.all([
        branches.cancel(),
        branches.trails.close(),
        rehearsals.cancel(),
        fixes.cancel(),
        assistant.close(),
        exercises.cancel(),
      ])
      await remotes.close()
      await Promise.all([terminals, ...otherTerminals.values()].map((each) => each.closeAll()))
      await keepBranch()
      await current.close()
    },
  }
}

/** If not, its start fails in the same way, and the window shows why. */
function isCreated(lab: Lab): boolean {
  try {
    lab.create()
    return true
  } catch {
    return false
  }
}

/** The stream emits its state at once. */
function listenToLesson({ streams }: SimulationServices): (emit: (lesson: LessonState | null) => void) => () => void {
  return (emit) => streams['lesson.state'](null, emit, () => {})
}

function terminalsOf(lab: () => Lab, options?: TerminalOptions): Terminals {
  return new Terminals(
    () => ({
      product: lab().options.product,
      workspace: lab().workspace,
      kubeconfig: lab().ownKubeconfigPath,
      labName: lab().state.name,
      environment: { ORRERY_CONSOLE: lab().consolePath, ORRERY_ETCD: lab().etcdPath },
    }),
    () => lab().bridge,
    { ...options, loginMachine: () => lab().state.nodes[0] },
  )
}
