import { componentDeclarations } from '../../../preload/contract/components.ts'
import { planPath } from '../../../preload/contract/study.ts'
import type { ViewName } from '../../../preload/contract/views.ts'
import { numberedPaths, paths, type PathId } from '../../map/canvas/paths.ts'
import { isOffered } from '../../shared/bridge/availability.ts'
import type { PaletteEntry } from '../../shared/design/palette-entry.ts'
import { phrased, phrasings } from '../../shared/search/phrasings.ts'
import { termsOf } from '../../../main/explain/search/terms.ts'
import { useNavigation, type Place } from '../../shared/stores/navigation.ts'
import { availableViews, componentOfView, type View } from './views.ts'

const viewHints: Readonly<Record<string, string>> = {
  map: 'cluster map',
  lessons: 'learn',
  manual: 'help and documentation',
}

export function viewHint({ name }: View): string {
  const component = componentOfView(name)
  if (!component) return viewHints[name] ?? 'view'
  if (component === 'runtime') return 'container runtime dashboard'
  return `${name === 'nodes' ? name : componentDeclarations[component].process} dashboard`
}

/** Places that a view has besides its tabs and sections. */
const otherPlaces: Readonly<Partial<Record<ViewName, View['sections']>>> = {
  map: [
    { title: 'Policies for the application', path: ['application', 'policies'] },
    { title: 'Correct the picture', path: ['application', 'corrections'] },
  ],
  lessons: [
    { title: 'Practise', path: ['practise'] },
    { title: 'Drills', path: ['drill'] },
    { title: 'Unfinished lessons', path: ['unfinished'] },
    { title: 'Prepare for an exam', path: [planPath] },
    { title: 'Mock exams', path: ['exam'] },
    { title: 'Progress', path: ['progress'] },
  ],
}

function componentTerms({ name }: View): string[] {
  const { title, process } = componentDeclarations[componentOfView(name)!]
  return [...termsOf(title), ...termsOf(process), ...termsOf(name === 'nodes' ? '' : name)]
}

/** The palette's entries for each view's tabs and places. */
export function tabEntries(): PaletteEntry[] {
  const navigation = useNavigation()
  return availableViews().flatMap((view) => {
    const { name, icon, tabs = [], sections = [] } = view
    const tab = (title: string, place: Omit<Place, 'view'>): PaletteEntry => ({
      id: `view ${name} ${title}`,
      title: `${view.title}: ${title}`,
      hint: 'tab',
      minor: true,
      ...(place.tab && phrasings.has(`tab.${place.tab}`)
        ? { document: phrased(`tab.${place.tab}`, title), subject: componentTerms(view) }
        : { document: phrased(`${name}/${place.tab ?? place.path.join('/')}`, `${view.title} ${title}`) }),
      icon,
      run: () =>
        navigation.open({ view: name, ...place, on: navigation.place.view === name ? navigation.place.on : undefined }),
    })
    const others = isOffered('observe.machinery') ? (otherPlaces[name] ?? []) : []
    return [
      ...tabs.map(({ id, title }) => tab(title, { path: [], tab: id })),
      ...[...sections, ...others].map(({ title, path }) => tab(title, { path })),
    ]
  })
}

const pathTerms = (path: (typeof paths)[PathId]): string[] => ('foundBy' in path ? termsOf(path.foundBy) : [])

/** The map's connections between components. */
export function connectionEntries(): PaletteEntry[] {
  if (!isOffered('observe.machinery')) return []
  const navigation = useNavigation()
  return numberedPaths.map((id) => ({
    id: `connection ${id}`,
    title: paths[id].title,
    hint: 'connection on the map',
    minor: true,
    document: phrased('connection'),
    subject: pathTerms(paths[id]),
    detail: paths[id].purpose,
    icon: availableViews()[0]!.icon,
    run: () => navigation.go('map', 'path', id),
  }))
}
