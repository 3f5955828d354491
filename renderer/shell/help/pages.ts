const sources = import.meta.glob<string>('../../../docs/**/*.md', { query: '?raw', import: 'default', eager: true })
const pictureUrls = import.meta.glob<string>('../../../resources/screenshots/*', { import: 'default', eager: true })

export interface ManualPage {
  /** Its name in routes, from `pageNameOf`. */
  readonly name: string
  /** The file's path inside docs/. */
  readonly path: string
  readonly title: string
  readonly markdown: string
}

const fileNameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

/**
 * Names the page at a path inside docs/ after its file. Where the tutorial has a file of the same name, the tutorial
 * keeps that name, because released routes lead to it.
 */
export function pageNameOf(path: string): string {
  const name = fileNameOf(path).replace(/\.md$/, '')
  return `../../../docs/guide/${path}` in sources ? `${name}-reference` : name
}

function pageAt(path: string): ManualPage {
  const markdown = sources[`../../../docs/${path}`]!
  const name = pageNameOf(path)
  return { name, path, title: /^# (.+)$/m.exec(markdown)?.[1]?.replaceAll('`', '') ?? name, markdown }
}

export const indexPage = pageAt('index.md')

/** The sections of docs/index.md, each with the pages that it lists. */
export const groups = indexPage.markdown
  .split(/^##+ /m)
  .map((section) => ({
    title: /.*/.exec(section)![0],
    pages: [...section.matchAll(/^(?:-|\d+\.) \[.+?\]\((.+?)\)/gm)].map(([, path]) => pageAt(path!)),
  }))
  .filter((group) => group.pages.length > 0)

export const tutorialPages: readonly ManualPage[] = groups.find(({ title }) => title === 'Tutorial')!.pages

/** In the order of the index. */
export const listedPages: readonly ManualPage[] = groups.flatMap((group) => group.pages)

export const pages: ReadonlyMap<string, ManualPage> = new Map(
  [indexPage, ...listedPages].map((page) => [page.name, page]),
)

/** The bundled copy of a picture that a page names by its path. */
export const pictureUrl = (path: string): string | undefined =>
  pictureUrls[`../../../resources/screenshots/${fileNameOf(path)}`]
