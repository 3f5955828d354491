import { BridgeError } from '../../preload/contract/bridge.ts'
import { missingOn, type HostFeature, type HostName } from '../../preload/contract/hosts.ts'
import type { ArgumentOf, CallName, Calls, LabServices } from '../../preload/contract/services.ts'

type GroupOf<Name> = Name extends `${infer Group}.${string}` ? Group : never
type Need<Argument> = HostFeature | null | ((argument: Argument) => HostFeature | null)

/** What each group of calls needs. Null means that every host answers them. A new group does not compile without a row. */
const groupNeeds: Readonly<Record<GroupOf<CallName>, HostFeature | null>> = {
  addons: null,
  api: null,
  assistant: 'assistant',
  branch: null,
  cards: null,
  checkpoint: 'savedLabs',
  debugger: null,
  desktop: 'nativeWindow',
  downloads: 'downloads',
  drafts: null,
  etcd: null,
  exam: null,
  example: null,
  exercise: 'exercises',
  faults: null,
  files: null,
  progress: null,
  fix: null,
  forward: 'hostPorts',
  help: null,
  images: null,
  lab: null,
  lesson: null,
  manifest: null,
  nodeFile: null,
  observe: null,
  packet: null,
  picture: null,
  quiz: null,
  rehearsal: 'rehearsals',
  remote: 'realClusters',
  replay: 'rehearsals',
  results: null,
  routing: null,
  settings: null,
  terminal: null,
  time: null,
  traffic: null,
  trash: null,
  workspace: null,
}

/** The calls that need more than their group. */
const callNeeds: { readonly [N in CallName]?: Need<ArgumentOf<Calls[N]>> } = {
  // A lesson's branch has no name, and takes the place of its original.
  'branch.keep': ({ name }) => (name ? 'savedLabs' : null),
  'files.importLab': 'savedLabs',
  'files.open': 'hostFiles',
  'lab.delete': 'savedLabs',
  'lab.duplicate': 'savedLabs',
  'lab.openExternal': 'systemBrowser',
  'lab.rename': 'savedLabs',
  'lesson.addCourse': 'hostFiles',
  'lesson.open': (from) => ('folder' in from ? 'hostFiles' : null),
  'lesson.trafficUrl': 'hostPorts',
  'terminal.open': ({ target }) => (target?.kind === 'shell' ? 'hostShell' : null),
}

export function requireFeature(host: HostName, feature: HostFeature | null): void {
  const message = feature && missingOn(host, feature)
  if (message) throw new BridgeError({ code: 'unsupported', message })
}

/** Refuses the calls that need what the host lacks, with the line that the window shows in their place. */
export function limitedTo(host: HostName, calls: LabServices['calls']): LabServices['calls'] {
  const limited = Object.entries<(argument: never) => unknown>(calls).map(([name, run]) => {
    const need: Need<never> = callNeeds[name as CallName] ?? groupNeeds[name.split('.')[0] as GroupOf<CallName>]
    const checked = (argument: never): unknown => {
      requireFeature(host, typeof need === 'function' ? need(argument) : need)
      return run(argument)
    }
    return [name, need ? checked : run]
  })
  return Object.fromEntries(limited) as LabServices['calls']
}
