import { quizRoute } from '../../../preload/contract/quiz.ts'
import { viewDeclarations, type ViewName } from '../../../preload/contract/views.ts'
import { branchCommands } from '../../experiments/branch/commands.ts'
import { openTrafficDialog } from '../../experiments/traffic/actions.ts'
import { shareCommands } from '../../map/share/commands.ts'
import { isAvailable, isOffered } from '../../shared/bridge/availability.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { onlyWhen, type CommandHandlers } from '../../shared/stores/app-commands.ts'
import { useCards } from '../../shared/stores/cards.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { useExercise } from '../../shared/stores/exercise.ts'
import { useFieldReference } from '../../shared/stores/field-reference.ts'
import { useHints } from '../../shared/stores/hints.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import { usePanel } from '../../shared/stores/panel.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import { defaultTarget, useTerminals } from '../../shared/stores/terminals.ts'
import { useTime } from '../../shared/stores/time.ts'
import { chooseAndOpen } from '../files/open.ts'
import { useManual } from '../help/store.ts'
import { storyCommands } from '../story/story-commands.ts'
import { openExample, suggestionsEntry } from '../labs/example.ts'
import { showLabs, showRecentlyDeleted } from '../labs/labs.ts'
import { useLately } from '../lately/store.ts'
import { useTimeline } from '../timeline/store.ts'
import { leaveOrEnterTerminal } from './leave-terminal.ts'
import { pictureCommands } from './picture-commands.ts'
import { resetLab, restartRunningLab } from '../labs/restart-lab.ts'
import { availableViews } from './views.ts'

/** What the table's commands do outside an exam. A part that is not always on screen provides its own. */
export function windowCommands(): CommandHandlers {
  const lab = useLab()
  return {
    'file.open': { run: () => chooseAndOpen('file') },
    'file.openFolder': { run: () => chooseAndOpen('folder') },
    'file.openResults': { run: () => chooseAndOpen('results') },
    'file.saveProgress': {
      when: () => isOffered('progress.save'),
      run: () => void import('../files/save-progress.ts').then(({ saveProgress }) => saveProgress()),
    },
    'file.restoreProgress': { run: () => chooseAndOpen('file') },
    'view.palette': { run: () => (overlay.value = overlay.value === 'palette' ? undefined : 'palette') },
    'help.fields': { run: useFieldReference().open },
    'help.keys': { run: () => (overlay.value = 'shortcuts') },
    ...panelCommands(),
    ...viewCommands(),
    ...pictureCommands(),
    ...connectionCommands(),
    ...branchCommands(),
    ...onlyWhen(() => isOffered('terminal.open'), terminalCommands()),
    ...onlyWhen(() => isOffered('lab.restart'), labCommands()),
    ...onlyWhen(() => isOffered('cards.start'), cardCommands()),
    ...onlyWhen(() => isOffered('observe.story'), { ...storyCommands(), ...shareCommands() }),
    ...onlyWhen(() => isOffered('time.pause') && lab.connected, timeCommands()),
  }
}

function panelCommands(): CommandHandlers {
  const navigation = useNavigation()
  const panel = usePanel()
  /** Esc must not close something that is out of sight. */
  const isCovering = (): boolean => panel.shown !== 'inspector' && panel.previous !== undefined
  const back = (): void => (navigation.filled === 'yaml' ? navigation.leaveYaml() : panel.back())
  return {
    'inspector.close': {
      when: () => isCovering() || navigation.canGoOut || isInStory(),
      run() {
        if (isCovering() || navigation.filled === 'yaml') back()
        else if (isInStory() && !navigation.selection) usePlayer().close()
        else navigation.goOut()
      },
    },
    'inspector.back': { when: () => panel.previous !== undefined || navigation.filled === 'yaml', run: back },
    'inspector.forward': { when: () => panel.next !== undefined, run: panel.forward },
  }
}

function viewCommands(): CommandHandlers {
  const navigation = useNavigation()
  const manual = useManual()
  const opening = (name: ViewName, ...path: string[]): CommandHandlers[keyof CommandHandlers] => ({
    when: () => availableViews().some((view) => view.name === name),
    run: () => {
      overlay.value = undefined
      navigation.go(name, ...path)
    },
  })
  return {
    ...Object.fromEntries(viewDeclarations.map(({ name }) => [`go.${name}`, opening(name)])),
    'go.graph': opening('map', 'application'),
    'go.manual': {
      run: () => {
        overlay.value = undefined
        manual.resume()
      },
    },
  }
}

function connectionCommands(): CommandHandlers {
  const lab = useLab()
  const notDisconnected = reportFailure('Not disconnected')
  const when = (): boolean => lab.remote !== undefined
  return {
    'lab.connect': { run: () => (overlay.value = 'connect') },
    'lab.copyNamespace': { when, run: () => (overlay.value = 'copy') },
    'lab.disconnect': { when, run: () => call('remote.disconnect', {}).catch(notDisconnected) },
  }
}

function labCommands(): CommandHandlers {
  const navigation = useNavigation()
  return {
    'lab.manage': { run: () => showLabs() },
    'lab.checkpoints': { run: () => showLabs() },
    'lab.deleted': { run: showRecentlyDeleted },
    'lab.new': { run: () => showLabs('standard') },
    'lab.example': { run: () => openExample() },
    'lab.suggestions': { when: () => useLab().state?.example === true, run: () => usePanel().show(suggestionsEntry) },
    'lab.addons': { run: () => navigation.go('settings') },
    'lab.traffic': { when: () => isAvailable('traffic.start'), run: () => openTrafficDialog({}) },
    'lab.notes': { run: () => (overlay.value = 'notes') },
    'lab.exercise': { when: () => isAvailable('exercise.markStart'), run: useExercise().open },
    'lab.restart': { run: restartRunningLab },
    'lab.reset': { when: () => isOffered('lab.reset'), run: resetLab },
  }
}

function cardCommands(): CommandHandlers {
  const cards = useCards()
  const navigation = useNavigation()
  return {
    'quiz.open': { run: () => navigation.go('lessons', quizRoute) },
    'cards.show': { run: () => navigation.go('lessons', 'cards') },
    'cards.timed': { run: () => cards.start('timed') },
    'cards.due': { run: () => cards.start('due') },
    'cards.end': { when: () => Boolean(cards.round), run: cards.close },
  }
}

function timeCommands(): CommandHandlers {
  const time = useTime()
  const timeline = useTimeline()
  const debug = useDebugger()
  return {
    'time.toggle': { run: time.toggle },
    'time.lately': { run: useLately().open },
    'time.timeline': { run: timeline.toggle },
    'time.next': { run: () => timeline.step('next') },
    'time.previous': { run: () => timeline.step('previous') },
    'time.event': { run: () => time.step({ events: 1 }) },
    'time.slower': { run: () => time.shift(-1) },
    'time.faster': { run: () => time.shift(1) },
    'time.stepHeld': { when: () => debug.pressStep !== undefined, run: () => debug.pressStep?.() },
    'time.release': { when: () => debug.present.holds.length + debug.present.delays.length > 0, run: debug.releaseAll },
    'time.breakpoints': { when: () => debug.state.available, run: () => debug.editBreakpoints() },
  }
}

const isInStory = (): boolean => useSubject().isOpen || usePlayer().stage !== undefined

function terminalCommands(): CommandHandlers {
  const settings = useSettings()
  const terminals = useTerminals()
  const player = usePlayer()
  const hints = useHints()
  return {
    'terminal.new': { run: () => terminals.openAndFocus(defaultTarget) },
    'terminal.newShell': { run: () => terminals.openAndFocus({ kind: 'shell' }) },
    'terminal.toggle': { run: () => (terminals.isShown ? (settings.terminalOpen = false) : terminals.focus()) },
    'terminal.maximise': { run: () => terminals.setMaximised(!terminals.maximised) },
    'terminal.leave': { run: leaveOrEnterTerminal },
    'terminal.focus': { run: terminals.focus },
    'terminal.explain': { run: player.openLatest },
    'terminal.correct': { when: () => Boolean(hints.current?.correction), run: hints.typeCorrection },
  }
}
