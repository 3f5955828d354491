import { defineStore } from 'pinia'
import { computed, onScopeDispose, ref, shallowRef, watch } from 'vue'
import { currentRoute, viewDeclarations, type ViewName } from '../../../preload/contract/views.ts'
import { sameReference, type ObjectReference } from '../../../main/explain/objects/object.ts'
import { usePanel, type Selection } from './panel.ts'
import { useVisitFocus } from './visit-focus.ts'

/** A route: a view and a path within it (`objects/deployments.apps`, `nodes/worker-1/runtime`). */
export interface Place {
  readonly view: ViewName
  readonly path: readonly string[]
  /** A dashboard's tab (`?tab=log`); its picture when absent. */
  readonly tab?: string | undefined
  /** A dashboard's instance (`?on=worker-1`). */
  readonly on?: string | undefined
}

/** The part of the route that stays when the view changes. */
export interface Following {
  /** The chosen subject (`?follow=Pod/default/web`): an object's key, or a command's id. */
  readonly follow?: string | undefined
  /** The key of the story's current step. */
  readonly step?: string | undefined
}

/** What covers the view: the whole inspector, only the object's picture, a pod's Files, or the object's YAML. */
export type Filled = 'inspector' | 'picture' | 'files' | 'yaml'

/** They share the choice of a node. */
const nodeViews: ReadonlySet<ViewName> = new Set(['nodes', 'kube-proxy', 'runtime'])

/**
 * The current route and the inspector's selection. The route is mirrored in the URL hash, so that back and forward
 * work.
 */
export const useNavigation = defineStore('navigation', () => {
  const place = ref<Place>(placeOf(window.location.hash))
  const panel = usePanel()
  const visits = ref(0)
  const selections = ref(0)
  const shellNamespace = ref<string>()
  const chosenNamespaces = ref<string[]>()
  const namespaces = computed({
    get: (): string[] => chosenNamespaces.value ?? (shellNamespace.value ? [shellNamespace.value] : []),
    set: (next) => (chosenNamespaces.value = next),
  })
  const selection = computed(() => panel.newest('inspector')?.selection)

  const filling = ref<Filled>()
  /** A covered inspector fills nothing. */
  const filled = computed({
    get: () => (panel.shown === 'inspector' ? filling.value : undefined),
    set: (next) => (filling.value = next),
  })
  const question = ref<string>()
  /** The object's picture whose place its YAML has taken. */
  const underYaml = ref<Filled>()
  const yamlVisits = ref(0)
  // A view that opens must not stay covered. Only the user's own visits take the editor away.
  watch(
    () => hashOf(place.value),
    () => filling.value === 'yaml' || (filled.value = undefined),
    { flush: 'sync' },
  )
  watch(
    selection,
    (next) => {
      question.value = undefined
      if (!next || filling.value === 'yaml') filled.value = undefined
    },
    { flush: 'sync' },
  )

  const following = shallowRef(followingOf(window.location.hash))

  let knownHash = window.location.hash
  const followHash = (): void => {
    if (knownHash !== window.location.hash) visits.value++
    if (hashOf(placeOf(window.location.hash)) !== hashOf(place.value)) filled.value = undefined
    knownHash = window.location.hash
    place.value = placeOf(window.location.hash)
    following.value = followingOf(window.location.hash)
  }
  window.addEventListener('hashchange', followHash)
  onScopeDispose(() => window.removeEventListener('hashchange', followHash))

  const open = (next: Place): void => {
    filled.value = undefined
    visits.value++
    if (hashOf(next) === hashOf(placeOf(window.location.hash)) && window.location.hash !== '') return
    window.location.hash = hashOf(next, following.value)
    knownHash = window.location.hash
    place.value = next
  }
  /** Steps would fill the browser's history, so they replace its entry. */
  const replace = (next: Place, nextFollowing = following.value): void => {
    // The user has followed a link or gone back, and its event has not arrived yet.
    if (window.location.hash !== knownHash) return
    window.history.replaceState(null, '', hashOf(next, nextFollowing))
    knownHash = window.location.hash
    if (hashOf(next) !== hashOf(place.value)) place.value = next
    following.value = nextFollowing
  }
  const go = (view: ViewName, ...path: string[]): void => {
    const keepsNode = path.length === 0 && nodeViews.has(view) && nodeViews.has(place.value.view)
    open({ view, path, ...(keepsNode && { on: place.value.on ?? place.value.path[0] }) })
  }
  /** The places that the user has gone closer from, outermost first. They last until the user goes somewhere else. */
  const trail = shallowRef<readonly { readonly from: Place; readonly to: Place }[]>([])
  watch(
    place,
    (here) => {
      const isHere = ({ to }: { to: Place }): boolean =>
        here.view === 'map' ? hashOf(to) === hashOf(here) : to.view === here.view
      trail.value = trail.value.slice(0, trail.value.findLastIndex(isHere) + 1)
    },
    { flush: 'sync' },
  )
  const outer = computed((): Place | undefined => trail.value.at(-1)?.from ?? wholeOf(place.value))
  const select = (next: Selection): void => {
    selections.value++
    const same = sameSelection(selection.value, next) ? panel.newest('inspector') : undefined
    panel.show(same ?? { part: 'inspector', title: titleOf(next), selection: next }, same)
  }

  return {
    place,
    /** The namespaces that tables are limited to; none means all. Until the user chooses, it is the terminal's. */
    namespaces,
    shellNamespace,
    /** Shows all namespaces in tables, unless the user has chosen some. */
    widenTables: (): void => void (chosenNamespaces.value ??= []),
    /** `namespace`, unless it is the current one: the only one that tables are limited to, or else `default`. */
    foreign: (namespace: string | undefined): string | undefined => {
      const current = namespaces.value.length === 1 ? namespaces.value[0] : 'default'
      return namespace && namespace !== current ? namespace : undefined
    },
    selection,
    /** Counts the user's selections, also of what is selected already. */
    selections,
    /** Counts the routes that the user opens, also the present one again. */
    visits,
    ...useVisitFocus(computed(() => visits.value + yamlVisits.value)),
    filled,
    /** An object's YAML or a document of the Editor has the picture's place. */
    showsEditor: computed(() =>
      filled.value ? filled.value === 'yaml' : place.value.view === 'editor' && place.value.path.length > 0,
    ),
    underYaml: computed(() => underYaml.value),
    /** Gives the picture's place to the selected object's YAML. */
    fillWithYaml(): void {
      yamlVisits.value++
      if (filled.value === 'yaml') return
      underYaml.value = filled.value === 'inspector' ? undefined : filled.value
      question.value = undefined
      filled.value = 'yaml'
    },
    /** Brings back the picture that the YAML covers. */
    leaveYaml(): void {
      if (filled.value === 'yaml') filled.value = underYaml.value
    },
    /** The id of the inspector's open answer. */
    question,
    /** Opens an answer about the selected object, or about `reference`. */
    ask: (id: string, reference?: ObjectReference): void => {
      if (reference) select({ type: 'object', reference })
      question.value = id
      if (filled.value) filled.value = 'inspector'
    },
    following,
    open,
    replace,
    go,
    /** Opens a place from which `goOut` leads back. */
    goCloser: (next: Place): void => {
      const from = place.value
      // A pod's neighbour is no closer than the pod.
      const isSibling =
        from.view === next.view &&
        from.path[0] === next.path[0] &&
        !['nodes', 'application'].includes(from.path[0] ?? '')
      const before = isSibling ? trail.value.slice(0, -1) : trail.value
      const origin = isSibling ? outer.value : from
      if (hashOf(from) === hashOf(next)) return
      open(next)
      trail.value = origin ? [...before, { from: origin, to: next }] : before
    },
    canGoOut: computed(() => selection.value !== undefined || outer.value !== undefined),
    /** Closes the inspector, or else moves out. A close-up and its own inspector close together. */
    goOut: (): void => {
      const kind = selection.value?.type === 'object' && selection.value.reference.kind.toLowerCase()
      if (outer.value && (!selection.value || (isCloseUp(place.value) && kind === place.value.path[0])))
        open(outer.value)
      panel.remove('inspector')
    },
    /** Changes part of the route, and stays in the view. */
    adjust: (change: Partial<Omit<Place, 'view'>>): void => open({ ...place.value, ...change }),
    selectObject: (reference: ObjectReference) => select({ type: 'object', reference }),
    selectProcess: (processId: string) => select({ type: 'process', processId }),
    clear: () => panel.remove('inspector'),
    isSelected: (reference: ObjectReference) =>
      selection.value?.type === 'object' && sameReference(selection.value.reference, reference),
  }
})

const isCloseUp = ({ view, path }: Place): boolean => view === 'map' && ['node', 'nodes', 'pod'].includes(path[0] ?? '')

/** The whole picture of which a route shows a part. */
function wholeOf(place: Place): Place | undefined {
  const [picture, part = ''] = place.view === 'map' ? place.path : []
  if (picture === 'application' && ['in', 'of'].includes(part)) return { view: 'map', path: [picture] }
  return isCloseUp(place) ? { view: 'map', path: [] } : undefined
}

export function placeOf(hash: string): Place {
  const [route = '', search] = hash.split('?')
  const { tab, on } = Object.fromEntries(new URLSearchParams(search))
  const [view = '', ...path] = currentRoute(
    route
      .replace(/^#\/?/, '')
      .split('/')
      .map((part) => safeDecode(part)),
  )
  const declared = viewDeclarations.find(({ name }) => name === view)
  return declared
    ? { view: declared.name, path: path.filter((part) => part !== ''), tab, on }
    : { view: 'map', path: [] }
}

function followingOf(hash: string): Following {
  const { follow, step } = Object.fromEntries(new URLSearchParams(hash.split('?')[1]))
  return { follow: follow || undefined, step: step || undefined }
}

export function hashOf({ view, path, tab, on }: Place, { follow, step }: Following = {}): string {
  const parameters = Object.entries({ tab, on, follow, step }).filter((entry): entry is [string, string] => !!entry[1])
  const search = new URLSearchParams(parameters).toString()
  return `#/${[view, ...path].map(encodeURIComponent).join('/')}${search && `?${search}`}`
}

function safeDecode(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return ''
  }
}

const titleOf = (selection: Selection): string =>
  selection.type === 'object' ? `${selection.reference.kind} ${selection.reference.name}` : selection.processId

function sameSelection(a: Selection | undefined, b: Selection): boolean {
  if (a?.type === 'object' && b.type === 'object') return sameReference(a.reference, b.reference)
  return a?.type === 'process' && b.type === 'process' && a.processId === b.processId
}
