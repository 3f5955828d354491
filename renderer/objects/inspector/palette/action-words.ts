export interface ActionWords {
  /** Stands before the object's name. The default is the action's title. */
  readonly label?: string
  /** Every kind has it, so the wish must name a kind or an object. */
  readonly needsSubject?: boolean
  /** It changes the cluster at once, and this says how. Other actions type their command, or only open something. */
  readonly warning?: string
  /** It destroys work, and asks by itself. */
  readonly destroys?: boolean
}

/** The actions that a wish can ask for, by their titles in an object's menu. */
export const actionWords: Readonly<Record<string, ActionWords>> = {
  Describe: { needsSubject: true },
  Cordon: { warning: 'No new pod will be placed there.' },
  Uncordon: { warning: 'Pods can be placed there again.' },
  Drain: {},
  'Follow logs': { label: 'Follow logs of' },
  Shell: { label: 'Shell in' },
  Files: { label: 'Files of' },
  Scale: {},
  Restart: {},
  Undo: { label: 'Roll back' },
  YAML: { label: 'YAML of', needsSubject: true },
  Edit: { needsSubject: true },
  'Log in': { label: 'Log in to' },
  'Power off': { warning: 'It loses power at once.' },
  'Power on': {},
  Delete: { needsSubject: true, destroys: true },
  'Faults…': { label: 'Faults on' },
  'Show on the map': { label: 'Show on the map:' },
  'Send traffic with options…': { label: 'Send traffic to' },
  'Test reachability': { label: 'Test reachability of' },
  'Rehearse…': { label: 'Rehearse' },
  'Breakpoint…': { label: 'Breakpoint on', needsSubject: true },
}
