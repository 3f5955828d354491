import { isSeq, parseDocument, type Document } from 'yaml'
import { isObject } from '../../api/machinery/json-value.ts'

const sections = ['cluster', 'user', 'context'] as const
type Section = (typeof sections)[number]
type Fields = Record<string, unknown>
type Names = Record<Section, string>
type Entries = Record<Section, Fields | undefined>

/** The names in a lab's own kubeconfig. Real kubeadm clusters use them too, so a name proves no ownership. */
const kubeadmNames: Names = { cluster: 'kubernetes', user: 'kubernetes-admin', context: 'kubernetes-admin@kubernetes' }
/** The cluster extension that records which lab an entry belongs to. */
const extensionName = 'orrery'
const caField = 'certificate-authority-data'

/** How a file from 0.1.0 starts. It has no extension, but kubeadm and kubectl would put `kind` further down. */
const unmarkedLab = new RegExp(
  `^apiVersion: v1\nkind: Config\nclusters:\n- cluster:\n    ${caField}: (\\S+)\n` +
    '    server: https://127\\.0\\.0\\.1:(\\d+)\n  name: kubernetes\n(?!-)',
)

function extensionsFor(lab: string): Fields[] {
  return [{ name: extensionName, extension: { lab } }]
}

function namesOf(lab: string): Names {
  const name = `orrery-${lab}`
  return { cluster: name, user: name, context: name }
}

/**
 * Adds a lab to a kubeconfig and makes it the current context. Beside other clusters it is named `orrery-LAB`.
 * The kubeadm names lead to the lab merged last, unless something that is not a lab has them.
 */
export function mergeKubeconfig(existing: string, labKubeconfig: string, lab: string): string {
  const document = parseKubeconfig(existing)
  const entries = entriesOf(parseKubeconfig(labKubeconfig), kubeadmNames)
  entries.cluster = { ...entries.cluster, extensions: extensionsFor(lab) }
  const [, unmarkedCa, port] = unmarkedLab.exec(existing) ?? []
  if (unmarkedCa && unmarkedCa !== entries.cluster[caField]) {
    document.setIn(['clusters', 0, 'cluster', 'extensions'], document.createNode(extensionsFor(`port.${port}`)))
  }
  const isReplaceable = (found: Entries): boolean =>
    found.cluster
      ? labOf(found) !== undefined || found.cluster[caField] === entries.cluster?.[caField]
      : !found.user || found.user['client-key-data'] === entries.user?.['client-key-data']
  const isAvailable = (names: Names): boolean => {
    const found = entriesOf(document, names)
    return isReplaceable(found) && (!found.context || found.context['cluster'] === names.cluster)
  }
  const add = (names: Names, added: Entries): void => {
    if (!isAvailable(names)) throw new Error(`the name ${names.context} belongs to a cluster that is not a lab`)
    setEntries(document, names, added)
  }

  const usesKubeadmNames = isAvailable(kubeadmNames)
  if (usesKubeadmNames) {
    const previous = entriesOf(document, kubeadmNames)
    const previousLab = labOf(previous)
    if (previousLab !== undefined && previousLab !== lab) {
      if (!entriesOf(document, namesOf(previousLab)).cluster) add(namesOf(previousLab), previous)
    }
    add(kubeadmNames, entries)
  }
  if (!usesKubeadmNames || listOf(document, 'cluster').length > 1) add(namesOf(lab), entries)

  const text = /^\s*\{\s*"/.test(existing)
    ? `${JSON.stringify(document, null, 2)}\n`
    : document.toString({ lineWidth: 0, indentSeq: false })
  return existing.includes('\r\n') ? text.replaceAll('\n', '\r\n') : text
}

function parseKubeconfig(text: string): Document {
  const document: Document = parseDocument(text.replace(/\r\n?/g, '\n'))
  const [error] = document.errors
  // The rest of the message quotes the file, which holds credentials.
  if (error) throw new Error(`invalid YAML: ${error.message.split(/:?\n/)[0]}`)
  if (document.toJS() === null) document.contents = document.createNode({ apiVersion: 'v1', kind: 'Config' })
  const value: unknown = document.toJS()
  const isConfig =
    isObject(value) &&
    (value['kind'] === undefined
      ? Object.keys(value).every((key) => topLevelKeys.includes(key))
      : value['kind'] === 'Config')
  if (!isConfig) throw new Error('the file is not a kubeconfig')
  return document
}

const topLevelKeys = ['apiVersion', 'clusters', 'contexts', 'current-context', 'extensions', 'preferences', 'users']

function listOf(document: Document, section: Section): Fields[] {
  const list = (document.toJS() as Fields)[`${section}s`] ?? []
  if (!Array.isArray(list) || !list.every(isObject)) throw new Error(`"${section}s" is not a list of named entries`)
  return list
}

function entriesOf(document: Document, names: Names): Entries {
  const find = (section: Section): Fields | undefined => {
    const fields = listOf(document, section).find((entry) => entry['name'] === names[section])?.[section]
    return isObject(fields) ? fields : undefined
  }
  return { cluster: find('cluster'), user: find('user'), context: find('context') }
}

function labOf({ cluster }: Entries): string | undefined {
  const extensions: unknown[] = Array.isArray(cluster?.['extensions']) ? cluster['extensions'] : []
  const marker = extensions.filter(isObject).find((entry) => entry['name'] === extensionName)?.['extension']
  return isObject(marker) && typeof marker['lab'] === 'string' ? marker['lab'] : undefined
}

function setEntries(document: Document, names: Names, entries: Entries): void {
  const before = entriesOf(document, names)
  // A default namespace stays for as long as the context leads to the same cluster. A lab can renew its CA, and keeps its port.
  const isSame = (field: string): boolean => before.cluster?.[field] === entries.cluster?.[field]
  const kept = isSame(caField) || (isSame('server') && labOf(before) === labOf(entries)) ? before.context : undefined
  const values = { ...entries, context: { ...entries.context, ...kept, cluster: names.cluster, user: names.user } }
  for (const section of sections) {
    const key = `${section}s`
    const list = listOf(document, section)
    if (list.length === 0 || !isSeq(document.get(key))) document.set(key, document.createNode(list))
    const index = list.findIndex((entry) => entry['name'] === names[section])
    const node = document.createNode({ name: names[section], [section]: values[section] ?? {} })
    document.setIn([key, index < 0 ? list.length : index], node)
  }
  document.set('current-context', document.createNode(names.context))
}
