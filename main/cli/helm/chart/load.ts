import { splitYamlDocuments } from '../../../api/machinery/codec/yaml.ts'
import { checkLength, checkYamlSize } from '../../../api/machinery/codec/yaml-size.ts'
import { isMap } from '../../../api/machinery/go-template/values.ts'
import { caseHint, caseWarnings } from '../../../kernel/letter-case.ts'
import { fileText, ignoreFileText } from '../../common/file-text.ts'
import { pasteHint } from '../../../api/machinery/codec/paste-hint.ts'
import { globMatcher } from '../glob.ts'
import type { Helm } from '../helm.ts'
import { parseVersion } from '../semver.ts'
import { overlay, parseValues, type Values } from '../values.ts'
import { archiveReader, chartBytesMax, fileBytesMax, namingArchive } from './archive.ts'
import type { Chart, ChartFiles, Dependency, Metadata } from './chart.ts'
import { labelled } from '../../common/marks/labelled.ts'

const nestingMax = 20
export const filesMax = 20_000
const optionalNames = ['values.yaml', 'values.schema.json', 'templates', 'charts', 'crds', '.helmignore']
const notFiles = /^(Chart\.yaml|Chart\.lock|values\.yaml|values\.schema\.json|templates\/.*|charts\/.*(?<!\.prov))$/

export function readValuesFile(bytes: Uint8Array, name: string): Values {
  checkLength('the file', bytes.length)
  const text = fileText(bytes, name)
  const documents = splitYamlDocuments(text)
  // The documents are parsed in one step, so they share the limit of one.
  if (documents.length > 1) checkYamlSize(text, 'the file')
  try {
    return documents.map((each) => parseValues(each.endsWith('\n') ? each : `${each}\n`)).reduce(overlay, {})
  } catch (error) {
    throw new Error((error as Error).message + pasteHint(text), { cause: error })
  }
}

/** Loads a chart from a directory or archive. */
export async function loadChart(helm: Helm, path: string): Promise<Chart> {
  const unpack = archiveReader(helm.machine)
  const isFolder = helm.connector.kindOfPath(path) === 'folder'
  if (!isFolder) await helm.connector.readPipes?.([path])
  const files = isFolder
    ? await readDirectory(helm, path)
    : namingArchive(path, () => unpack(helm.connector.readFileNow(path)))
  return chartFromFiles(helm, files, unpack)
}

export async function chartFromArchive(helm: Helm, archive: Uint8Array, name: string): Promise<Chart> {
  const unpack = archiveReader(helm.machine)
  const files = namingArchive(name, () => unpack(archive))
  return chartFromFiles(helm, files, unpack)
}

function ignoreRules(text: string): (path: string, isFolder: boolean) => boolean {
  const lines = ['templates/.?*', ...text.split('\n').map((line) => line.trim())].filter((line) => /^[^#]/.test(line))
  const rules = lines.map((line) => {
    if (line.includes('**')) throw new Error('double-star (**) syntax is not supported')
    const pattern = line.replace(/^!|\/$/g, '')
    const matches = globMatcher(pattern.replace(/^\//, ''))
    return (path: string, isFolder: boolean): boolean => {
      const fits = (isFolder || !line.endsWith('/')) && matches(pattern.includes('/') ? path : path.split('/').at(-1)!)
      return fits !== line.startsWith('!')
    }
  })
  return (path, isFolder) => rules.some((rule) => rule(path, isFolder))
}

async function readDirectory({ connector, machine, environment, streams }: Helm, root: string): Promise<ChartFiles> {
  const read = (path: string): Uint8Array => connector.readFileNow(`${root}/${path}`)
  const top = machine.list(root)
  if (!top.includes('Chart.yaml')) throw missingChartFile(top)
  for (const warning of caseWarnings(optionalNames, top)) streams.err(...labelled(`WARNING: ${root}: ${warning}\n`))
  const ignoreText = connector.kindOfPath(`${root}/.helmignore`)
    ? ignoreFileText(read('.helmignore'), `${root}/.helmignore`)
    : ''
  const isIgnored = ignoreRules(ignoreText)
  const files = new Map<string, Uint8Array>()
  let [size, entries] = [0, 0]
  const walk = async (prefix: string): Promise<void> => {
    for (const name of machine.list(`${root}/${prefix}`).sort()) {
      const path = prefix + name
      await environment.pace?.(ignoreText.length)
      const isFolder = connector.kindOfPath(`${root}/${path}`) === 'folder'
      if (++entries > filesMax) throw new Error(`the chart has more than ${filesMax} files, which is Orrery's limit`)
      if (size > chartBytesMax) throw new Error(`the chart is larger than the maximum size ${chartBytesMax}`)
      if (isIgnored(path, isFolder)) continue
      if (isFolder) await walk(`${path}/`)
      else {
        const bytes = read(path)
        if (bytes.length > fileBytesMax)
          throw new Error(`chart file "${name}" is larger than the maximum file size ${fileBytesMax}`)
        size += bytes.length
        files.set(path, bytes)
      }
    }
  }
  await walk('')
  return files
}

const withoutBom = (bytes: Uint8Array): Uint8Array =>
  bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf ? bytes.subarray(3) : bytes

const missingChartFile = (names: readonly string[]): Error =>
  new Error(`Chart.yaml file is missing${caseHint('Chart.yaml', names)}`)

async function chartFromFiles(
  helm: Helm,
  given: ChartFiles,
  unpack: (archive: Uint8Array) => ChartFiles,
  depth = 0,
): Promise<Chart> {
  if (depth > nestingMax) throw new Error(`subcharts are nested more than ${nestingMax} deep`)
  const raw: ChartFiles = new Map([...given].map(([path, bytes]) => [path, withoutBom(bytes)]))
  const yaml = async (name: string): Promise<Values> => {
    const bytes = raw.get(name)
    if (!bytes) return {}
    let values: Values
    try {
      values = readValuesFile(bytes, name)
    } catch (error) {
      throw new Error(`cannot load ${name}: ${(error as Error).message}`, { cause: error })
    }
    await helm.environment.pace?.(bytes.length)
    return values
  }
  if (!raw.has('Chart.yaml')) throw missingChartFile([...raw.keys()])
  const metadata = metadataOf({ ...(await yaml('Chart.yaml')), ...(await yaml('requirements.yaml')) })
  const where = (test: (path: string) => boolean): ChartFiles => new Map([...raw].filter(([path]) => test(path)))
  const names = new Set([...raw.keys()].flatMap((path) => /^charts\/([^_.][^/]*)/.exec(path)?.[1] ?? []))
  const subcharts: Chart[] = []
  for (const name of [...names].sort()) {
    const prefix = `charts/${name}/`
    const archive = raw.get(`charts/${name}`)
    if (name.endsWith('.prov') || (archive && !name.endsWith('.tgz'))) continue
    try {
      const inside = [...where((path) => path.startsWith(prefix))].map(
        ([path, bytes]) => [path.slice(prefix.length), bytes] as const,
      )
      subcharts.push(await chartFromFiles(helm, archive ? unpack(archive) : new Map(inside), unpack, depth + 1))
    } catch (error) {
      throw new Error(`error unpacking subchart ${name} in ${metadata.name}: ${(error as Error).message}`, {
        cause: error,
      })
    }
  }
  return {
    metadata,
    values: await yaml('values.yaml'),
    schema: raw.get('values.schema.json'),
    templates: where((path) => path.startsWith('templates/')),
    files: where((path) => !notFiles.test(path)),
    raw,
    subcharts,
  }
}

const textFields = 'name home version description icon apiVersion condition tags appVersion kubeVersion type'.split(' ')
const otherFields = 'sources keywords maintainers deprecated annotations dependencies'.split(' ')

/** Keeps the fields that Helm knows and that are not empty. Numbers, such as `appVersion: 1.2`, become strings. */
function metadataOf(fields: Values): Metadata {
  const invalid = (message: string): never => {
    throw new Error(`validation: ${message}`)
  }
  const texts = textFields.filter((key) => (fields[key] ?? '') !== '').map((key) => [key, String(fields[key])])
  const others = otherFields.filter((key) => fields[key]).map((key) => [key, fields[key]])
  const metadata = { apiVersion: 'v1', ...Object.fromEntries([...texts, ...others]) } as Metadata
  const { name, version, type = 'application', dependencies } = metadata
  if (!name) invalid('chart.metadata.name is required')
  if (name.includes('/') || /^\.\.?$/.test(name)) invalid(`chart.metadata.name "${name}" is invalid`)
  if (!version) invalid('chart.metadata.version is required')
  if (!parseVersion(version)) invalid(`chart.metadata.version "${version}" is invalid`)
  if (type !== 'application' && type !== 'library') invalid('chart.metadata.type must be application or library')
  for (const key of ['sources', 'keywords', 'maintainers', 'dependencies'])
    if (fields[key] && !Array.isArray(fields[key])) invalid(`chart.metadata.${key} must be a list`)
  if (!dependencies) return metadata
  const checked = dependencies.map((dependency): Dependency => {
    if (!isMap(dependency) || typeof dependency.name !== 'string')
      invalid('dependencies must not contain empty or null nodes')
    const { alias = 'a', version: wanted } = dependency
    if (!/^[\w-]+$/.test(alias)) invalid(`dependency "${dependency.name}" has disallowed characters in the alias`)
    return {
      ...dependency,
      repository: dependency.repository ?? '',
      ...(wanted !== undefined && { version: String(wanted) }),
    }
  })
  return { ...metadata, dependencies: checked }
}
