import { readFileSync } from 'node:fs'
import { basename, dirname, sep } from 'node:path'
import { fileLimits, hookAnnotation, type FileSummary } from '../../../preload/contract/files.ts'
import type { Unstructured } from '../../api/machinery/object.ts'
import { manifestsIn, textOf } from '../../cli/manifests/documents.ts'
import { InputError, type Manifest } from '../../cli/manifests/manifest.ts'
import { readPaths, type ReadOptions } from '../../cli/manifests/read-paths.node.ts'
import { isKindConfig } from '../../cluster/spec/kind-spec.ts'
import { countsOf, readBackup } from '../lessons/backup/format.ts'
import { loadLesson } from '../lessons/format/load.ts'
import { readCourse } from '../lessons/progress/course.ts'
import { emptyProgress } from '../lessons/progress/progress-file.ts'
import { readClass } from '../lessons/results/class.ts'
import { readReplayFile } from '../rehearsal/replay-file.ts'
import { ConfinedFiles } from './confined-files.ts'
import { refused, type FileContents, type ReadRequest } from './contents.ts'
import { identify, isExport, refuseOtherText, type Identified } from './identify.ts'
import { kindSummary } from './kind-summary.ts'
import { readZip } from './zip.ts'

const problemsMax = 10
const problemLengthMax = 600
/** Other objects cannot be created without these. */
const firstKinds = ['Namespace', 'CustomResourceDefinition']
const nouns: Partial<Record<Identified['type'], string>> = {
  kind: 'kind configuration',
  results: 'folder of results',
  progress: 'progress file',
}
const zippedTypes: readonly Identified['type'][] = ['lesson', 'course', 'results']

/** Reads what the user asked to open. It runs no script, downloads nothing and writes nothing. */
export async function readFiles({ source, kubernetesVersion }: ReadRequest): Promise<FileContents> {
  if ('text' in source) return readText(source.text, source.name)
  const paths = [...new Set(source.paths)]
  // Messages name files as the user sees them, and an upload's folder means nothing.
  let parents = paths.map(dirname)
  let files: ConfinedFiles | undefined
  try {
    if (paths.length > fileLimits.files) throw new InputError(`At most ${fileLimits.files} files open at once`)
    // The table lists the files that it cannot read.
    if (source.areResults || (paths.length > 1 && paths.some(isExport)))
      return { summary: { type: 'results', ...readClass(paths) } }
    const identified = paths.map((path) => identify(path, source.isUpload))
    const found = [...new Map(identified.map((each) => [each.path, each])).values()]
    parents = found.map(({ path }) => dirname(path))
    const single = found.find(({ type }) => type !== 'manifests' && type !== 'kustomization')
    if (single && found.length > 1)
      throw new InputError(`${single.path}: a ${nouns[single.type] ?? single.type} opens alone`)
    if (source.isUnzipped && !zippedTypes.some((type) => type === single?.type))
      throw new InputError(`${paths[0]}: it holds no lesson with an index.json, no course and no results`)
    files = new ConfinedFiles([...found.map(({ path }) => path), ...(source.allowed ?? [])])
    return await readIdentified(found, optionsFor(files, kubernetesVersion), source.namespace)
  } catch (error) {
    if (files?.outside) return { summary: { type: 'outside', outside: files.outside } }
    return refusal(error as Error, parents)
  }
}

function readText(given: string, name: string): FileContents {
  try {
    const bytes = Buffer.from(given)
    if (bytes.length > fileLimits.manifestBytes) throw tooLarge()
    const text = textOf(bytes, name)
    if (isKindConfig(text)) return { summary: kindSummary(text, name) }
    refuseOtherText(text, true)
    return { summary: { type: 'manifests', objects: objectsOf([...manifestsIn(text, name)]) } }
  } catch (error) {
    return refusal(error as Error, [])
  }
}

async function readIdentified(
  found: readonly Identified[],
  options: ReadOptions,
  namespace: string | undefined,
): Promise<FileContents> {
  const { type, path } = found[0]!
  if (type === 'lab') return { summary: { type }, path }
  if (type === 'kind') return { summary: kindSummary(textOf(readFileSync(path), path), path) }
  if (type === 'replay') return { replay: readReplayFile(path) }
  if (type === 'zip') return { unzipped: readZip(path) }
  if (type === 'results') return { summary: { type, ...readClass([path]) } }
  if (type === 'progress') {
    const backup = readBackup(path)
    return { summary: { type, counts: countsOf(backup) }, backup }
  }
  if (type === 'lesson') {
    const { title, description, ownId } = loadLesson(path)
    return { summary: { type, title, description }, path, lessonId: ownId }
  }
  if (type === 'course') {
    const course = readCourse(path, emptyProgress())
    if (!course) throw new InputError(`${path}: it has no lessons`)
    return { summary: { type, title: course.title, description: course.description }, path }
  }
  if (type === 'chart') return readChartFile(path, options, namespace)
  const { manifests } = await readPaths(
    found.map((each) => each.path),
    options,
  )
  return { summary: { type: 'manifests', objects: objectsOf(manifests) } }
}

async function readChartFile(
  path: string,
  defaults: ReadOptions,
  namespace: string | undefined,
): Promise<FileContents> {
  const { readChart } = await import('../../cli/manifests/chart.node.ts')
  const options = { ...defaults, namespace: namespace ?? defaults.namespace }
  const { manifests, notes, warnings, name, version, releaseName, pack } = await readChart(path, options)
  // Only `helm test` creates these.
  const isTest = ({ object }: Manifest): boolean =>
    /^\s*test(-success)?\s*$/.test(object.metadata.annotations?.[hookAnnotation] ?? '')
  if (manifests.length === 0 && warnings.length > 0) throw new InputError(...warnings)
  const summary: FileSummary = {
    type: 'manifests',
    objects: objectsOf(manifests.filter((each) => !isTest(each))),
    chart: {
      name,
      version,
      releaseName,
      ...(namespace && { namespace }),
      notes: [
        ...warnings.map((each) => each.replace(`${path}: `, '')),
        ...notes.map(({ feature }) => `Not simulated: ${feature}`),
      ],
    },
  }
  const archive = pack()
  if (archive.length > fileLimits.manifestBytes) throw tooLarge()
  return { summary, archive }
}

function optionsFor(files: ConfinedFiles, version: string): ReadOptions {
  return {
    ...{ files, version, namespace: 'default', releaseName: undefined, seed: 1, now: Date.now() },
    ...{ values: [], set: [], setString: [], customKinds: [], ignored: [] },
    objectsMax: fileLimits.objects,
    useOfBuilt: 'open its output',
  }
}

function objectsOf(manifests: readonly Manifest[]): Unstructured[] {
  if (manifests.length === 0) throw new InputError('There are no objects to apply')
  if (manifests.length > fileLimits.objects)
    throw new InputError(`There are more than ${fileLimits.objects} objects, which is the limit`)
  const objects = manifests.map(({ object }) => object)
  if (JSON.stringify(objects).length > fileLimits.manifestBytes) throw tooLarge()
  const isFirst = ({ kind }: Unstructured): boolean => firstKinds.includes(kind)
  return [...objects.filter(isFirst), ...objects.filter((object) => !isFirst(object))]
}

const tooLarge = (): InputError =>
  new InputError(`The manifests are larger than the limit of ${fileLimits.manifestBytes / 1024 ** 2} MiB`)

function refusal({ message }: Error, parents: readonly string[]): FileContents {
  const shorten = (line: string): string => {
    const named = parents.reduce((text, parent) => (basename(parent) ? text.replaceAll(parent + sep, '') : text), line)
    return named.length > problemLengthMax ? `${named.slice(0, problemLengthMax)}…` : named
  }
  return refused(
    ...message
      .replace(/^cannot open /, '')
      .split('\n')
      .slice(0, problemsMax)
      .map(shorten),
  )
}
