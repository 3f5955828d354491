/** What runs the lab: Electron, `orrery serve`, or a worker of the static site. */
export type HostName = 'desktop' | 'server' | 'site'

export const hostTitles: Readonly<Record<HostName, string>> = {
  desktop: 'desktop app',
  server: 'orrery serve',
  site: 'site',
}

interface FeatureDeclaration {
  readonly hosts: readonly HostName[]
  /** Shown in its place by the other hosts. */
  readonly missing: string
}

const installed = (missing: string): FeatureDeclaration => ({ hosts: ['desktop', 'server'], missing })

/** What only some hosts can do. Code asks for a feature, never for the host. */
const features = {
  /** Native dialogs and menus, and the keys that a browser keeps for itself. */
  nativeWindow: { hosts: ['desktop'], missing: 'This needs the desktop app.' },
  /** The lab opens links. Without it, the page opens a tab. */
  systemBrowser: installed('Opening another browser needs the desktop app.'),
  commandLine: installed('The orrery command needs the desktop app.'),
  /** More than one lab, checkpoints, and exported labs. */
  savedLabs: installed('Saved labs and checkpoints need the desktop app.'),
  /** The API server's port, and a kubeconfig for it. */
  kubeconfig: installed('The real kubectl needs the desktop app.'),
  hostPorts: installed('Opening a port on your computer needs the desktop app.'),
  hostShell: installed('Your own shell needs the desktop app.'),
  /** Paths on the user's computer, such as the workspace's or a lesson's folder. */
  hostFiles: installed('Folders on your computer need the desktop app.'),
  downloads: installed('Downloads need the desktop app.'),
  realClusters: installed('Real clusters need the desktop app.'),
  exercises: installed('Making an exercise needs the desktop app.'),
  rehearsals: installed('Rehearsals need the desktop app.'),
  assistant: installed('Connecting an assistant needs the desktop app.'),
} as const satisfies Record<string, FeatureDeclaration>

/** Where there is only one lab, a cluster that exhausts the tab's memory would do so at every visit. */
export const onlyLabWorkersMax = 20

export type HostFeature = keyof typeof features

/** The line to show in place of a feature. Undefined if the host has it. */
export function missingOn(host: HostName, feature: HostFeature): string | undefined {
  const { hosts, missing }: FeatureDeclaration = features[feature]
  return hosts.includes(host) ? undefined : missing
}
