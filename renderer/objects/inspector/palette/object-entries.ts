import { CircleQuestionMark, Play } from '@lucide/vue'
import type { Pod } from '../../../../main/api/generated/types.ts'
import { condition } from '../../../../main/explain/diagnosis/diagnosis.ts'
import { referenceTo, type ApiObject } from '../../../../main/explain/objects/object.ts'
import { useDiscovery } from '../../../shared/api/discovery.ts'
import { isAvailable } from '../../../shared/bridge/availability.ts'
import { withContext } from '../../../shared/commands/with-context.ts'
import type { MenuAction } from '../../../shared/design/menu-action.ts'
import type { FoundEntry, PaletteEntry } from '../../../shared/design/palette-entry.ts'
import { phrased } from '../../../shared/search/phrasings.ts'
import type { Search, SearchDocument } from '../../../../main/explain/search/search.ts'
import { isKindTerm, termsOf } from '../../../../main/explain/search/terms.ts'
import { nameTerm, type Wish } from '../../../../main/explain/search/wish.ts'
import { useCluster } from '../../../shared/stores/cluster.ts'
import { useLab } from '../../../shared/stores/lab.ts'
import { useNavigation } from '../../../shared/stores/navigation.ts'
import { answers, type Answer } from '../../answers/answers.ts'
import { objectMenu } from '../object-menu.ts'
import { actionWords } from './action-words.ts'
import type { ObjectIndex } from './object-index.ts'
import { idOf, kindTermsOf, placeOf, subjectsOf, subjectTerms, titleOf } from './subject.ts'

/** For each answer or action. */
const objectsMax = 3
/** Of each kind, in a search for objects that have an action. */
const triedMax = 30

/** Something that a wish can ask about the cluster, and the entries that it then gives. */
export interface Topic {
  readonly document: SearchDocument
  readonly entries: (search: Search, index: ObjectIndex) => FoundEntry[]
}

export function objectEntry(object: ApiObject): PaletteEntry {
  const { kind, metadata } = object
  return {
    id: `object ${idOf(object)}`,
    title: metadata.name,
    hint: `${kind}${metadata.namespace ? ` in ${metadata.namespace}` : ''}`,
    // Only the entries on screen need it.
    get mark() {
      return useCluster().health(object).mark
    },
    fact: true,
    run: () => useNavigation().selectObject(referenceTo(object)),
  }
}

/** An action of the menu of the object that `name` and `hint` describe. */
export function actionEntry({ title, command, run }: MenuAction, name: string, hint: string): PaletteEntry {
  const { label = title, warning, destroys } = actionWords[title] ?? {}
  const lab = useLab()
  return {
    id: `action ${title} ${name} ${hint}`,
    title: `${label} ${name}`,
    hint,
    icon: Play,
    command: command && withContext(command, lab.state),
    warning,
    destroys,
    run: () => void run(),
  }
}

const isSelected = (object: ApiObject): boolean => useNavigation().isSelected(referenceTo(object))

function selectedFirst(objects: readonly ApiObject[]): readonly ApiObject[] {
  const { selection } = useNavigation()
  const reference = selection?.type === 'object' ? selection.reference : undefined
  const selected = objects.find((each) => each.metadata.name === reference?.name && isSelected(each))
  return selected ? [selected, ...objects.filter((each) => each !== selected)] : objects
}

/** An entry for each object that makes the document match. */
function entriesAbout(
  search: Search,
  index: ObjectIndex,
  document: SearchDocument,
  objects: readonly ApiObject[],
  entryOf: (object: ApiObject) => PaletteEntry | undefined,
  more: readonly string[] = [],
): FoundEntry[] {
  const found: FoundEntry[] = []
  for (const object of objects) {
    const match =
      found.length < objectsMax && search.match(document, [...subjectTerms(search.wish, index, object), ...more])
    const entry = match && entryOf(object)
    if (match && entry) found.push({ ...entry, match })
  }
  return found
}

const firstOfEach = (groups: readonly (readonly ApiObject[])[]): ApiObject[] => groups.map(([first]) => first!)

const objectTopic: Topic = {
  document: phrased('object'),
  entries(search, index) {
    const named = new Set(search.wish.names.flatMap(index.named))
    const objects = firstOfEach(subjectsOf(search, index, this.document)).filter((object) => named.has(object))
    return entriesAbout(search, index, this.document, objects, objectEntry)
  },
}

export const answerEntry = ({ id, question, pressing }: Answer, object: ApiObject): PaletteEntry => ({
  id: `answer ${id} ${idOf(object)}`,
  title: question,
  hint: `${object.kind} ${object.metadata.name}`,
  icon: CircleQuestionMark,
  detail: pressing?.(object) ? useCluster().health(object).sentence : undefined,
  run: () => useNavigation().ask(id, referenceTo(object)),
})

const answerTopic = (answer: Answer): Topic => ({
  document: phrased(`answer.${answer.id}`, answer.question),
  entries(search, index) {
    const { appliesTo, pressing } = answer
    const group = subjectsOf(search, index, this.document).find((each) => each.some(appliesTo)) ?? []
    const objects = selectedFirst(group).filter(appliesTo)
    // In "why is web on worker-2", the node says which pod is meant.
    const nodes = search.wish.names.filter((name) => group[0]?.kind === 'Pod' && index.named(name)[0]!.kind === 'Node')
    const there = objects.filter((object) => nodes.includes((object as Pod).spec?.nodeName ?? ''))
    const first = [...new Set([...there, ...objects.filter((object) => pressing?.(object)), ...objects])]
    const entryOf = (object: ApiObject): PaletteEntry => answerEntry(answer, object)
    return entriesAbout(search, index, this.document, first.slice(0, objectsMax), entryOf, nodes.map(nameTerm))
  },
})

function replicasWished({ count, terms }: Wish, replicas: number): number {
  const says = (words: string): boolean => termsOf(words).some((term) => terms.includes(term))
  if (count !== undefined) return says('more add') ? replicas + count : count
  if (says('zero stop off')) return 0
  if (says('double')) return 2 * replicas
  return says('down fewer reduce shrink') ? Math.max(0, replicas - 1) : replicas + 1
}

function menuAction(object: ApiObject, title: string, wish: Wish): MenuAction | undefined {
  const resource = useDiscovery().forKind(referenceTo(object))
  const menu = resource && objectMenu(object, resource, { scaled: (replicas) => replicasWished(wish, replicas) })
  return menu && [menu.main, ...menu.groups.flat()].find((action) => action.title === title)
}

/** A pod that has not started has no log, and one that is not ready may have no shell. A failing pod's log says most. */
function likeliestFirst(objects: readonly ApiObject[], title: string): ApiObject[] {
  const rank = (object: ApiObject): number => {
    if (object.kind !== 'Pod') return 0
    if ((object as Pod).status?.phase === 'Pending') return 2
    return Number((title === 'Shell') !== Boolean(condition(object, 'Ready', 'True')))
  }
  return selectedFirst(objects)
    .slice(0, triedMax)
    .sort((a, b) => Number(isSelected(b)) - Number(isSelected(a)) || rank(a) - rank(b))
}

/** The selected object, if the wish names no other. What acts at once needs an "it", since "delete everything" has none. */
function impliedSubject({ names, terms, text }: Wish, index: ObjectIndex, title: string): ApiObject | undefined {
  const { selection } = useNavigation()
  if (selection?.type !== 'object' || names.length > 0 || terms.some(isKindTerm)) return undefined
  const { warning, destroys } = actionWords[title] ?? {}
  if ((warning ?? destroys) && !/\b(?:it|this)\b/.test(text)) return undefined
  return index.all.find((each) => each.metadata.name === selection.reference.name && isSelected(each))
}

const actionTopic = (title: string, needsSubject = false): Topic => ({
  document: phrased(`action.${title}`),
  entries(search, index) {
    if (!isAvailable('api.request')) return []
    const { wish } = search
    const named = new Set(wish.names.flatMap(index.named))
    const isMentioned = (object: ApiObject): boolean => kindTermsOf(object).some((kind) => wish.terms.includes(kind))
    const groups = subjectsOf(search, index, this.document).filter(
      ([first]) => !needsSubject || named.has(first!) || isMentioned(first!),
    )
    // A name alone may mean a Deployment or its Service.
    const isAmbiguous = needsSubject && !firstOfEach(groups).some(isMentioned)
    const implied = impliedSubject(wish, index, title)
    for (const objects of [implied ? [implied] : [], ...(isAmbiguous ? [firstOfEach(groups)] : groups)]) {
      const found = entriesAbout(search, index, this.document, likeliestFirst(objects, title), (object) => {
        const action = menuAction(object, title, wish)
        return action && actionEntry(action, titleOf(object), placeOf(object))
      })
      if (found.length > 0) return found
    }
    return []
  },
})

/** The objects themselves, the inspector's answers, and the actions of the objects' menus. */
export const objectTopics: readonly Topic[] = [
  objectTopic,
  ...answers.map(answerTopic),
  ...Object.entries(actionWords).map(([title, { needsSubject }]) => actionTopic(title, needsSubject)),
]
