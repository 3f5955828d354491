import { BridgeError, type Bridge } from '../../preload/contract/bridge.ts'
import type { ContainerFiles } from '../../preload/contract/topics/container-files.ts'
import type { LabState } from '../../preload/contract/lab.ts'
import type { NodeFileCalls } from '../../preload/contract/node-files.ts'
import type {
  ArgumentOf,
  CallName,
  Calls,
  EventOf,
  ResultOf,
  StreamName,
  Streams,
} from '../../preload/contract/services.ts'
import { addonCalls } from './addons/requests.ts'
import type { BranchController } from './branches/controller.ts'
import { branchServices, protectingBranch } from './branches/services.ts'
import { checkpointCalls } from './checkpoints/calls.ts'
import type { CurrentLab } from './lifecycle/current-lab.ts'
import { debuggerServices } from './debugger-services.ts'
import { downloadServices } from './download-services.ts'
import { exampleCalls } from './example-calls.ts'
import type { ExerciseServices } from './exercises/services.ts'
import type { FileDialogs } from './host/file-dialogs.ts'
import type { AppLog } from './help/app-log.ts'
import { labCalls } from './lab-calls.ts'
import type { Lab } from './lifecycle/lab.ts'
import { recordLastUsedLab } from './last-used.ts'
import type { ExamEvidence } from './lessons/progress/evidence.ts'
import { progressCalls } from './lessons/backup/calls.ts'
import { cardServices } from './lessons/cards/services.ts'
import { quizServices } from './lessons/quiz/services.ts'
import { loadTasksOfResults, withExams, type OtherServices } from './lessons/exam/services.ts'
import { resultCalls } from './lessons/results/calls.ts'
import { lessonOf, lessonServices, type LessonServices } from './lessons/services.ts'
import { pictureServices } from './picture-services.ts'
import { PortForwards } from './port-forwards.ts'
import type { FixServices } from './problems/fix-services.ts'
import { visibleFiles } from './problems/visible-files.ts'
import type { RehearsalServices } from './rehearsal/services.ts'
import type { SimulationServices } from './remote/services.ts'
import { reopenAfter } from './reopening.ts'
import type { SettingsFile } from './store/settings-file.ts'
import type { Terminals } from './terminals/terminals.ts'
import { trashCalls } from './trash-calls.ts'
import { workspaceCalls } from './workspace-calls.ts'
import { noHints } from '../../preload/contract/hints.ts'

/** What differs between the hosts. */
export interface ShellFacts extends Partial<FileDialogs> {
  openExternal(url: string): Promise<void>
  /** Default: kept in memory. */
  readonly log?: AppLog
  /** The launch names nothing to open, so the first window returns to the lesson that was open last. */
  readonly reopensLesson?: boolean
}

const noNotes = { entries: [], dropped: 0 }

/**
 * The lab's side of the window's contract: what the cluster's thread answers is passed on to it, the rest is answered
 * here.
 */
export function labServices(
  current: CurrentLab<Lab>,
  terminals: () => Terminals,
  settings: SettingsFile,
  shell: ShellFacts,
  branches: BranchController,
  rehearsals: RehearsalServices,
  fixes: FixServices,
  exercises: ExerciseServices,
): SimulationServices {
  const thread = (): Bridge => {
    const { lab } = current
    if (!lab.bridge) throw new BridgeError({ code: 'unavailable', message: `the lab is ${lab.state.phase}` })
    return lab.bridge
  }
  const relayCall =
    <N extends CallName>(name: N) =>
    (argument: ArgumentOf<Calls[N]>): Promise<ResultOf<Calls[N]>> =>
      thread().call(name, argument)
  const editorCall =
    <N extends keyof NodeFileCalls>(name: N) =>
    (argument: ArgumentOf<Calls[N]>): Promise<ResultOf<Calls[N]>> => {
      if (current.lab.options.exam) throw new BridgeError({ code: 'invalid', message: 'in an exam, use vim or nano' })
      return thread().call(name, argument)
    }
  const relayStream =
    <N extends StreamName>(name: N) =>
    (
      argument: ArgumentOf<Streams[N]>,
      emit: (event: EventOf<Streams[N]>) => void,
      end: (error?: unknown) => void,
    ): (() => void) =>
      thread().listen(name, argument, emit, end)
  // A branch or a lesson must not list the forwards of the user's lab as its own.
  const forwardsByLab = new WeakMap<Lab, PortForwards>()
  const forwards = (): PortForwards => {
    if (!forwardsByLab.has(current.lab)) forwardsByLab.set(current.lab, new PortForwards())
    return forwardsByLab.get(current.lab)!
  }
  const downloads = downloadServices(current)
  const picture = pictureServices(current)
  const debug = debuggerServices(thread, () => Boolean(current.lab.options.exam))
  const trash = trashCalls(current)
  const branch = branchServices(branches)
  const labs = protectingBranch(labCalls(current, settings), current, branches)
  const examResults = async (): Promise<readonly ExamEvidence[]> => {
    const { ExamStore } = await import('./lessons/exam/store.ts')
    await loadTasksOfResults(current.lab.options.home)
    return new ExamStore(current.lab.options.home).list().results
  }
  const cards = cardServices(current, labs, async () => void (await lessons.calls['lesson.close'](null)))
  const quiz = quizServices(current.own.options.home, async (lesson) => (await lessons.controller()).open(() => lesson))
  const lessons: LessonServices = lessonServices(
    current,
    cards.labCalls,
    { exams: examResults, cards: cards.standings, dueQuestions: quiz.dueCount },
    shell.chooseFolder,
  )
  branches.followLessons(lessons.shownLabs)
  const services: OtherServices = {
    calls: {
      'api.request': relayCall('api.request'),
      'etcd.range': relayCall('etcd.range'),
      'etcd.history': relayCall('etcd.history'),
      'observe.callStory': relayCall('observe.callStory'),
      'observe.line': relayCall('observe.line'),
      'manifest.check': (question) => (current.lab.options.exam ? [] : thread().call('manifest.check', question)),
      'manifest.placeRefusal': (question) =>
        current.lab.options.exam ? [] : thread().call('manifest.placeRefusal', question),
      'nodeFile.read': editorCall('nodeFile.read'),
      'nodeFile.write': editorCall('nodeFile.write'),
      'nodeFile.endWait': editorCall('nodeFile.endWait'),
      'observe.rootOf': relayCall('observe.rootOf'),
      // A note from a task's set-up could name the fault.
      'observe.noteList': () => (current.lab.options.exam ? noNotes : thread().call('observe.noteList', null)),
      'packet.trace': relayCall('packet.trace'),
      'images.findMissing': relayCall('images.findMissing'),
      'images.setPlaceholder': relayCall('images.setPlaceholder'),
      'time.pause': relayCall('time.pause'),
      'time.resume': relayCall('time.resume'),
      'time.step': relayCall('time.step'),
      'time.stepToChange': relayCall('time.stepToChange'),
      'time.skipTo': (argument) => {
        if (!current.lab.options.exam) return thread().call('time.skipTo', argument)
        throw new BridgeError({ code: 'invalid', message: 'the clock cannot skip ahead during an exam' })
      },
      'time.findChange': relayCall('time.findChange'),
      'time.listAt': relayCall('time.listAt'),
      'time.range': relayCall('time.range'),
      'time.life': relayCall('time.life'),
      'time.usageChart': relayCall('time.usageChart'),
      'time.usageAt': relayCall('time.usageAt'),
      'time.workloadHistory': relayCall('time.workloadHistory'),
      'time.inventory': relayCall('time.inventory'),
      'time.objectsAt': relayCall('time.objectsAt'),
      'time.healthAt': relayCall('time.healthAt'),
      'time.machineryAt': relayCall('time.machineryAt'),
      'time.setSpeed': relayCall('time.setSpeed'),
      'traffic.start': relayCall('traffic.start'),
      'traffic.change': relayCall('traffic.change'),
      'traffic.stop': relayCall('traffic.stop'),
      'traffic.remove': relayCall('traffic.remove'),
      'traffic.stateAt': relayCall('traffic.stateAt'),
      'traffic.results': relayCall('traffic.results'),
      'routing.test': relayCall('routing.test'),
      'faults.powerOff': relayCall('faults.powerOff'),
      'faults.powerOn': relayCall('faults.powerOn'),
      'faults.partition': relayCall('faults.partition'),
      'faults.heal': relayCall('faults.heal'),
      'faults.kill': relayCall('faults.kill'),
      'faults.freeze': relayCall('faults.freeze'),
      'faults.thaw': relayCall('faults.thaw'),
      'faults.terminateInstance': relayCall('faults.terminateInstance'),
      'faults.cloudTrouble': relayCall('faults.cloudTrouble'),
      'terminal.open': ({ target, columns, rows }) => terminals().open(target, columns, rows),
      'terminal.list': () => terminals().list(),
      'terminal.write': ({ id, data }) => {
        cards.recordCommands()
        terminals().write(id, data)
        return null
      },
      'terminal.enter': (command) => {
        cards.recordCommands()
        return terminals().enter(command)
      },
      'terminal.writeBinary': ({ id, data }) => (terminals().writeBinary(id, data), null),
      'terminal.programs': ({ id }) => terminals().hostPrograms(id),
      'terminal.resize': ({ id, columns, rows }) => (terminals().resize(id, columns, rows), null),
      'terminal.acknowledge': ({ id, viewer, characters }) => (terminals().acknowledge(id, viewer, characters), null),
      'terminal.close': ({ id }) => (terminals().close(id), null),
      ...addonCalls(() => current.lab),
      ...checkpointCalls(current, shell.chooseSavePath),
      ...trash,
      'trash.bringBack': async (request) => reopenAfter(await trash['trash.bringBack'](request), all.calls),
      'forward.open': relayCall('forward.open'),
      'forward.start': (target) => (forwards().start(thread(), current.lab.state.nodes[0]!, target), null),
      'forward.stop': ({ id }) => (forwards().stop(id), null),
      ...workspaceCalls(() => current.lab.workspace),
      ...exampleCalls(() => current.lab),
      ...labs,
      ...cards.labCalls,
      ...branch.calls,
      ...rehearsals.calls,
      ...fixes.calls,
      ...exercises.calls,
      ...cards.calls,
      ...quiz.calls,
      ...lessons.calls,
      ...progressCalls(current.own.options.home),
      ...resultCalls(current.own.options.home),
      ...downloads.calls,
      ...picture.calls,
      ...debug.calls,
      'lab.recover': () => (current.state.unresponsive ? all.calls['lab.restart'](null) : current.state),
      'lab.openExternal': async ({ url }) => {
        if (!/^https?:\/\//.test(url))
          throw new BridgeError({ code: 'invalid', message: 'only http and https pages can be opened' })
        await shell.openExternal(url)
        return null
      },
      'settings.set': (changes) => settings.set(changes),
    },
    streams: {
      ...branch.streams,
      ...rehearsals.streams,
      ...fixes.streams,
      ...exercises.streams,
      ...cards.streams,
      ...lessons.streams,
      ...downloads.streams,
      ...picture.streams,
      ...debug.streams,
      'api.watch': relayStream('api.watch'),
      'api.stream': relayStream('api.stream'),
      'observe.anatomy': relayStream('observe.anatomy'),
      'observe.machinery': relayStream('observe.machinery'),
      'observe.notes': (_, emit, end) =>
        thread().listen('observe.notes', null, current.lab.options.exam ? () => emit(noNotes) : emit, end),
      'observe.messages': relayStream('observe.messages'),
      'observe.topic': relayStream('observe.topic'),
      'observe.summary': relayStream('observe.summary'),
      'observe.countdowns': (_, emit, end) =>
        thread().listen('observe.countdowns', null, current.lab.options.exam ? () => emit([]) : emit, end),
      'observe.evidence': relayStream('observe.evidence'),
      'observe.calls': relayStream('observe.calls'),
      // An exam's setup makes its faults by writing to the API.
      'observe.writes': (_, emit, end) =>
        thread().listen('observe.writes', null, current.lab.options.exam ? () => emit([]) : emit, end),
      'hints.state': (_, emit, end) => {
        if (!current.lab.options.exam) return thread().listen('hints.state', null, emit, end)
        emit(noHints)
        return () => {}
      },
      'observe.components': relayStream('observe.components'),
      'observe.instance': relayStream('observe.instance'),
      'observe.instanceSetup': relayStream('observe.instanceSetup'),
      'observe.journal': relayStream('observe.journal'),
      'observe.traces': relayStream('observe.traces'),
      'observe.request': relayStream('observe.request'),
      'observe.reconcileWrites': relayStream('observe.reconcileWrites'),
      'observe.pod': relayStream('observe.pod'),
      'observe.files': (query, emit, end) => {
        const send = (files: ContainerFiles | null): void =>
          emit(visibleFiles(files, query, lessonOf(lessons), Boolean(current.lab.options.exam)))
        return thread().listen('observe.files', query, send, end)
      },
      'observe.path': relayStream('observe.path'),
      'observe.nodeRules': relayStream('observe.nodeRules'),
      'observe.service': relayStream('observe.service'),
      'observe.dns': relayStream('observe.dns'),
      'observe.use': relayStream('observe.use'),
      'observe.tally': relayStream('observe.tally'),
      'observe.metrics': relayStream('observe.metrics'),
      'observe.commands': relayStream('observe.commands'),
      'observe.records': relayStream('observe.records'),
      'observe.keys': relayStream('observe.keys'),
      'observe.story': relayStream('observe.story'),
      'observe.work': relayStream('observe.work'),
      'observe.trace': relayStream('observe.trace'),
      'nodeFile.waits': relayStream('nodeFile.waits'),
      'images.state': relayStream('images.state'),
      'time.timeline': relayStream('time.timeline'),
      'time.state': relayStream('time.state'),
      'traffic.state': relayStream('traffic.state'),
      'routing.state': relayStream('routing.state'),
      'terminal.output': ({ id, viewer }, emit, end) => terminals().listen(id, emit, end, viewer),
      'forward.ports': relayStream('forward.ports'),
      'forward.state': (_, emit) => forwards().listen(emit),
      'lab.state': (_, emit) => {
        // Recorded here, so that a headless run does not change what the window opens next.
        const show = (state: LabState): void => {
          if (state.server && !state.ephemeral) recordLastUsedLab(current.lab.options.home, state.name)
          emit(state)
        }
        show(current.state)
        return current.onChange(show)
      },
      'settings.state': (_, emit) => {
        emit(settings.get())
        return settings.onChange(emit)
      },
    },
  }
  const all: SimulationServices = withExams(services, current, lessons.controller)
  return all
}
