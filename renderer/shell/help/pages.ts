const sources = import.meta.glob<string>('../../../docs/*.md', { query: '?raw', import: 'default', eager: true })
const pictureUrls = import.meta.glob<string>(
  ['../../../resources/screenshots/*.png', '../../../resources/screenshots/branch.gif'],
  { import: 'default', eager: true },
)

export interface ManualPage {
  /** The file's name in docs/, without `.md`. */
  readonly name: string
  readonly title: string
  readonly markdown: string
}

/** Pages that are not named here are listed at the end of the last group. */
const contents: Readonly<Record<string, string>> = {
  'Get started': 'getting-started install',
  'Study and teach': 'lessons exams writing-lessons',
  'Watch and debug': 'dashboards window objects diagnosis time traffic rehearse',
  'Run applications': 'terminal node-shell shell vim images building-images addons downloads',
  'Administer a cluster': 'administration component-configuration node-setup container-security etcd',
  'Manage and automate': 'labs spec-files checkpoints recovery cli testing real-clusters',
  'Look up': 'differences settings storage-format performance conformance',
}

export const pages: ReadonlyMap<string, ManualPage> = new Map(
  Object.entries(sources).map(([path, markdown]) => {
    const name = path.slice(path.lastIndexOf('/') + 1, -'.md'.length)
    const title = /^# (.+)$/m.exec(markdown)?.[1]?.replaceAll('`', '') ?? name
    return [name, { name, title, markdown }]
  }),
)

const listed = Object.values(contents).flatMap((names) => names.split(' '))
const unlisted = [...pages.keys()].filter((name) => !listed.includes(name))

export const groups = Object.entries(contents).map(([title, names], index, all) => ({
  title,
  pages: [...names.split(' '), ...(index === all.length - 1 ? unlisted : [])].flatMap((name) => pages.get(name) ?? []),
}))

/** The bundled copy of a picture that a page names by its path from docs/. */
export const pictureUrl = (path: string): string | undefined => pictureUrls[`../../${path}`]
