import { viewDeclarations, type ViewName } from './views.ts'
import type { HostFeature } from './hosts.ts'

/** A command of the app. The palette, the menus, the list of keys and the keyboard all read this table. */
export interface CommandDeclaration {
  readonly title: string
  /** Chords (see `key-chords.ts`), or two joined by ` then `. Menus and the palette show the first. */
  readonly keys?: readonly string[]
  /** Replaces `keys` on macOS. */
  readonly macKeys?: readonly string[]
  /** Those of its keys that the browser or the focused control acts on by itself. */
  readonly builtInKeys?: readonly string[]
  /** A held key runs it again and again. */
  readonly repeats?: boolean
  /** The desktop app's main process carries it out. A browser does not have it. */
  readonly inMain?: boolean
  /** A host without this feature disables the command, and says why. */
  readonly needs?: HostFeature
  /** False for what only makes sense with the focus in a certain place. */
  readonly inPalette?: boolean
}

/** A command's id starts with its group. */
export const commandGroups = {
  go: 'Go to',
  file: 'File',
  lab: 'Lab',
  time: 'Time',
  terminal: 'Terminal',
  view: 'View',
  branch: 'Branch',
  cards: 'Cards',
  quiz: 'Quiz',
  help: 'Help',
  edit: 'Edit',
  story: 'Story',
  inspector: 'Inspector',
  table: 'Tables and map',
  exam: 'Exam',
} as const

const keyOnly = (title: string, ...keys: string[]): CommandDeclaration => ({ title, keys, inPalette: false })
const builtIn = (title: string, ...keys: string[]): CommandDeclaration => ({
  ...keyOnly(title, ...keys),
  builtInKeys: keys,
})

const declared = {
  'go.graph': { title: 'Application', keys: ['g then r'] },

  'file.open': { title: 'Open…', keys: ['mod+o', 'mod+shift+o'], macKeys: ['mod+o'] },
  'file.openFolder': { title: 'Open folder…' },
  'file.openResults': { title: 'Open a class’s results…' },
  'file.saveProgress': { title: 'Save progress…' },
  'file.restoreProgress': { title: 'Restore progress…' },
  'file.savePicture': { title: 'Save picture…' },
  'file.copyPicture': { title: 'Copy picture' },
  'file.shareHtml': { title: 'Share the story as a web page…' },
  'file.shareSvg': { title: 'Share the story as SVG…' },
  'file.sharePng': { title: 'Share the story as PNG…' },
  'file.shareMarkdown': { title: 'Share the story as Markdown…' },
  'file.showWorkspace': { title: 'Show the workspace folder', inMain: true },
  'file.quit': { title: 'Quit', keys: ['mod+shift+q'], macKeys: ['mod+q'], inMain: true },

  'lab.manage': { title: 'Switch or manage labs' },
  'lab.new': { title: 'New lab' },
  'lab.example': { title: 'Open the example shop' },
  'lab.suggestions': { title: 'Things to try in the shop' },
  'lab.checkpoints': { title: 'Save, restore, export or import a checkpoint', needs: 'savedLabs' },
  'lab.deleted': { title: 'Recently deleted' },
  'lab.addons': { title: 'Enable or disable add-ons' },
  'lab.traffic': { title: 'Send traffic' },
  'lab.notes': { title: 'Show what was not simulated' },
  'lab.exercise': { title: 'Make an exercise from this lab', needs: 'exercises' },
  'lab.restart': { title: 'Restart the lab' },
  'lab.reset': { title: 'Reset the lab' },
  'lab.connect': { title: 'Connect to a cluster', needs: 'realClusters' },
  'lab.copyNamespace': { title: 'Copy a namespace into a lab', needs: 'realClusters' },
  'lab.disconnect': { title: 'Disconnect' },

  'time.toggle': { title: 'Pause or resume', keys: [' '] },
  'time.lately': { title: 'What happened lately' },
  'time.timeline': { title: 'Show or hide the timeline' },
  'time.next': { title: 'Step to the next change', keys: ['.'], repeats: true },
  'time.previous': { title: 'Go back to the previous change', keys: [','], repeats: true },
  'time.event': { title: 'Step one event', keys: ['>'], repeats: true },
  'time.slower': { title: 'Slower', keys: ['-'], repeats: true },
  'time.faster': { title: 'Faster', keys: ['+'], repeats: true },
  'time.stepHeld': { title: 'Step the held loop', keys: ['F10'], repeats: true },
  'time.release': { title: 'Release all' },
  'time.breakpoints': { title: 'Breakpoints…' },

  'terminal.new': { title: 'New terminal' },
  'terminal.newShell': { title: 'New shell on this computer', needs: 'hostShell' },
  'terminal.split': { title: 'Split the terminal', keys: ['mod+shift+5'], macKeys: ['ctrl+shift+5'] },
  'terminal.find': { title: 'Find in the terminal', keys: ['mod+shift+f'], macKeys: ['mod+f'] },
  'terminal.links': { title: 'Go through the output’s links', keys: ['mod+shift+ArrowUp'] },
  'terminal.output': { title: 'Open the whole output', keys: ['mod+shift+ArrowDown'] },
  'terminal.copyOutput': { title: 'Copy the output' },
  'terminal.previousCommand': { title: 'Go to the previous command', keys: ['mod+ArrowUp'], repeats: true },
  'terminal.nextCommand': { title: 'Go to the next command', keys: ['mod+ArrowDown'], repeats: true },
  'terminal.clear': { title: 'Clear the terminal' },
  'terminal.close': { title: 'Close the terminal' },
  'terminal.toggle': { title: 'Show or hide the terminal', keys: ['mod+j', 'mod+`'], macKeys: ['mod+shift+j'] },
  'terminal.dock': { title: 'Dock the terminal below or beside the picture' },
  'terminal.automatic': { title: 'Size and place the terminal automatically' },
  'terminal.maximise': { title: 'Maximise or restore the terminal', keys: ['mod+shift+Enter'] },
  'terminal.leave': { title: 'Leave or enter the terminal', keys: ['mod+shift+j'], macKeys: ['mod+j'] },
  'terminal.focus': keyOnly('Focus the terminal', '`'),
  'terminal.explainLine': { title: 'Explain the typed line', keys: ['mod+shift+e'] },
  'terminal.explain': { title: 'Look closer at the last command', keys: ['mod+.'] },
  'terminal.correct': { title: "Type a hint's correction", keys: ['mod+shift+y'] },

  'view.palette': { ...keyOnly('Command palette', 'mod+k', 'mod+shift+k'), macKeys: ['mod+k'] },
  'view.menu': keyOnly('Menu', 'mod+shift+m'),
  'view.sidebar': { title: 'Collapse or expand the sidebar', keys: ['['] },
  'view.present': { title: 'Present, or stop presenting', keys: ['mod+shift+p'] },
  'view.dark': { title: 'Dark theme' },
  'view.light': { title: 'Light theme' },
  'view.zoomIn': { title: 'Zoom in', keys: ['mod+=', 'mod++'], repeats: true, inMain: true },
  'view.zoomOut': { title: 'Zoom out', keys: ['mod+-'], repeats: true, inMain: true },
  'view.actualSize': { title: 'Actual size', keys: ['mod+0'], inMain: true },
  'view.fullScreen': { title: 'Enter or leave full screen', keys: ['F11'], macKeys: ['mod+ctrl+f'], inMain: true },
  'view.reload': { title: 'Reload the window', keys: ['mod+shift+r'], inMain: true },
  'view.devTools': { title: 'Developer tools', keys: ['mod+shift+i'], macKeys: ['mod+alt+i'], inMain: true },

  'branch.goBack': { title: 'Go back to before a command (undo)' },
  'branch.here': { title: 'Branch from here' },
  'branch.cancel': { title: 'Cancel the replay' },
  'branch.showOriginal': { title: 'Switch to the original' },
  'branch.showBranch': { title: 'Switch to the branch' },
  'branch.keep': { title: 'Keep the branch' },
  'branch.discard': { title: 'Discard the branch' },
  'branch.kubeconfig': { title: "Show the branch's kubeconfig", needs: 'kubeconfig' },

  'quiz.open': { title: 'Check yourself' },
  'cards.show': { title: 'Command cards' },
  'cards.timed': { title: 'Cards: five minutes' },
  'cards.due': { title: 'Cards: what is due' },
  'cards.end': { title: 'Cards: end the round' },
  'cards.reveal': keyOnly('Show the value that a card expects', 'mod+shift+h'),
  'cards.next': keyOnly('Show a card’s answer, or the next card', 'mod+Enter'),

  'help.keys': { title: 'Keyboard shortcuts', keys: ['?'] },
  'help.fields': { title: 'Field reference', keys: ['mod+shift+l'] },
  'help.selfTest': { title: 'Run the self-test…', inMain: true },
  'help.diagnostics': { title: 'Copy diagnostics' },
  'help.log': { title: 'Show the log file', inMain: true },
  'help.about': { title: 'About Orrery', inMain: true },

  'edit.undo': builtIn('Undo', 'mod+z'),
  'edit.redo': builtIn('Redo', 'mod+shift+z'),
  'edit.cut': builtIn('Cut', 'mod+x'),
  'edit.copy': { ...keyOnly('Copy', 'mod+c', 'mod+shift+c'), macKeys: ['mod+c'], builtInKeys: ['mod+c'] },
  'edit.paste': { ...builtIn('Paste', 'mod+v', 'mod+shift+v'), macKeys: ['mod+v'] },
  'edit.selectAll': builtIn('Select all', 'mod+a'),
  'edit.nextMistake': builtIn('Next mistake in the YAML', 'F8'),
  'edit.previousMistake': builtIn('Previous mistake in the YAML', 'shift+F8'),
  'edit.fixMistake': builtIn('Fix the mistake in the YAML', 'mod+.'),

  'story.next': { ...keyOnly('Next chapter', 'ArrowRight'), repeats: true },
  'story.previous': { ...keyOnly('Previous chapter', 'ArrowLeft'), repeats: true },
  'story.deeper': keyOnly('Look closer: the chapter’s picture, then its stages', 'ArrowDown'),
  'story.out': keyOnly('Back out, to the map', 'ArrowUp'),

  'inspector.close': keyOnly('Close the inspector, or move out', 'Escape'),
  'inspector.back': keyOnly('Back in the panel', 'alt+ArrowLeft'),
  'inspector.forward': keyOnly('Forward in the panel', 'alt+ArrowRight'),
  'inspector.apply': builtIn('Review and apply the edited YAML', 'mod+Enter'),

  'table.search': keyOnly('Search in the table or the manual', '/'),
  'table.next': builtIn('Next row, or down on the map', 'ArrowDown'),
  'table.previous': builtIn('Previous row, or up on the map', 'ArrowUp'),
  'table.open': builtIn('Open in the inspector', 'Enter'),
  'table.selectAll': builtIn('Select all rows in Objects', 'mod+a'),

  'exam.tasks': { ...keyOnly('Go to the task list', 'mod+shift+k', 'mod+k'), macKeys: ['mod+k'] },
  'exam.question': { ...keyOnly('Go to the question or the terminal', 'mod+shift+j', 'mod+j'), macKeys: ['mod+j'] },
} as const satisfies Record<`${keyof typeof commandGroups}.${string}`, CommandDeclaration>

type Declared = typeof declared
export type CommandId = keyof Declared | `go.${ViewName}`
export type MainCommandId = {
  [Id in keyof Declared]: Declared[Id] extends { inMain: true } ? Id : never
}[keyof Declared]

const viewCommands = Object.fromEntries(
  viewDeclarations.map(({ name, title, key }): [string, CommandDeclaration] => [
    `go.${name}`,
    { title, keys: [...(name === 'manual' ? ['F1'] : []), `g then ${key}`] },
  ]),
) as Record<`go.${ViewName}`, CommandDeclaration>

export const appCommands: Readonly<Record<CommandId, CommandDeclaration>> = { ...viewCommands, ...declared }
export const commandIds = Object.keys(appCommands) as readonly CommandId[]

export const isMainCommand = (id: string): id is MainCommandId =>
  Object.hasOwn(appCommands, id) && appCommands[id as CommandId].inMain === true

export const groupOf = (id: CommandId): string => commandGroups[id.split('.')[0] as keyof typeof commandGroups]

export function keysOf(id: CommandId, isMac: boolean): readonly string[] {
  const { keys = [], macKeys = keys } = appCommands[id]
  return isMac ? macKeys : keys
}

/** Each menu's sections. */
export const menus: Readonly<Record<string, readonly (readonly CommandId[])[]>> = {
  File: [
    ['file.open', 'file.openFolder', 'file.openResults', 'file.showWorkspace'],
    ['file.saveProgress', 'file.restoreProgress'],
    ['file.savePicture', 'file.copyPicture'],
    ['file.shareHtml', 'file.shareSvg', 'file.sharePng', 'file.shareMarkdown'],
    ['go.settings'],
    ['file.quit'],
  ],
  Edit: [
    ['edit.undo', 'edit.redo'],
    ['edit.cut', 'edit.copy', 'edit.paste', 'edit.selectAll'],
  ],
  View: [
    ['view.palette', 'view.sidebar', 'view.present'],
    ['view.dark', 'view.light'],
    ['view.zoomIn', 'view.zoomOut', 'view.actualSize', 'view.fullScreen'],
    ['view.reload', 'view.devTools'],
  ],
  Lab: [
    ['lab.new', 'lab.manage', 'lab.deleted', 'lab.addons', 'lab.restart', 'lab.reset'],
    ['lab.example', 'lab.suggestions'],
    ['lab.traffic', 'lab.notes', 'lab.exercise'],
    ['lab.connect', 'lab.copyNamespace', 'lab.disconnect'],
  ],
  Time: [
    ['time.toggle', 'time.slower', 'time.faster'],
    ['time.lately', 'time.timeline', 'time.next', 'time.previous', 'time.event'],
    ['time.stepHeld', 'time.release', 'time.breakpoints'],
    ['branch.here'],
  ],
  Terminal: [
    ['terminal.new', 'terminal.newShell', 'terminal.split', 'terminal.close'],
    ['terminal.find', 'terminal.links', 'terminal.clear', 'terminal.explainLine', 'terminal.explain'],
    ['terminal.output', 'terminal.copyOutput', 'terminal.previousCommand', 'terminal.nextCommand'],
    ['terminal.toggle', 'terminal.dock', 'terminal.automatic', 'terminal.maximise', 'terminal.leave'],
  ],
  Help: [['go.manual', 'help.fields', 'help.keys'], ['help.selfTest', 'help.diagnostics', 'help.log'], ['help.about']],
}
