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

export const pages: ReadonlyMap<string, ManualPage> = new Map(
  Object.entries(sources).map(([path, markdown]) => {
    const name = path.slice(path.lastIndexOf('/') + 1, -'.md'.length)
    const title = /^# (.+)$/m.exec(markdown)?.[1]?.replaceAll('`', '') ?? name
    return [name, { name, title, markdown }]
  }),
)

/** The sections of docs/index.md, each with the pages that it links to. */
export const groups = pages
  .get('index')!
  .markdown.split(/^## /m)
  .slice(1)
  .map((section) => ({
    title: /.*/.exec(section)![0],
    pages: [...section.matchAll(/\]\(([\w-]+)\.md\)/g)].flatMap(([, name]) => pages.get(name!) ?? []),
  }))

/** The bundled copy of a picture that a page names by its path from docs/. */
export const pictureUrl = (path: string): string | undefined => pictureUrls[`../../${path}`]
