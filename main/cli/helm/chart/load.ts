import { splitYamlDocuments } from '../../../api/machinery/codec/yaml.ts'
import { isMap } from '../../../api/machinery/go-template/values.ts'
import { decodeBytes } from '../../../kernel/byte-text.ts'
import { fileText } from '../../common/file-text.ts'
import { globMatcher } from '../glob.ts'
import type { Helm } from '../helm.ts'
import { parseVersion } from '../semver.ts'
import { overlay, parseValues, type Values } from '../values.ts'
import { archiveReader, chartBytesMax, fileBytesMax } from './archive.ts'
import type { Chart, ChartFiles, Dependency, Metadata } from './chart.ts'

const nestingMax = 20
const filesMax = 20_000
const notFiles = /^(Chart\.yaml|Chart\.lock|values\.yaml|values\.schema\.json|templates\/.*|charts\/.*(?<!\.prov))$/

export function readValuesFile(bytes: Uint8Array, name: string): Values {
  return splitYamlDocuments(fileText(bytes, name)).map(parseValues).reduce(overlay, {})
}

/** Loads a chart from a directory or archive. */
export function loadChart(helm: Helm, path: string): Chart {
  const unpack = archiveReader(helm.machine)
  const isFolder = helm.connector.kindOfPath(path) === 'folder'
  return chartFromFiles(isFolder ? readDirectory(helm, path) : unpack(helm.connector.readFileNow(path)), unpack)
}

export function chartFromArchive(helm: Helm, archive: Uint8Array): Chart {
  const unpack = archiveReader(helm.machine)
  return chartFromFiles(unpack(archive), unpack)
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

function readDirectory({ connector, machine }: Helm, root: string): ChartFiles {
  const read = (path: string): Uint8Array => connector.readFileNow(`${root}/${path}`)
  if (!connector.kindOfPath(`${root}/Chart.yaml`)) throw new Error('Chart.yaml file is missing')
  const isIgnored = ignoreRules(connector.kindOfPath(`${root}/.helmignore`) ? decodeBytes(read('.helmignore')) : '')
  const files = new Map<string, Uint8Array>()
  let [size, entries] = [0, 0]
  const walk = (prefix: string): void => {
    for (const name of machine.list(`${root}/${prefix}`).sort()) {
      const path = prefix + name
      const isFolder = connector.kindOfPath(`${root}/${path}`) === 'folder'
      if (++entries > filesMax || size > chartBytesMax)
        throw new Error(`the chart has more than ${filesMax} files or ${chartBytesMax} bytes`)
      if (isIgnored(path, isFolder)) continue
      if (isFolder) walk(`${path}/`)
      else {
        const bytes = read(path)
        if (bytes.length > fileBytesMax)
          throw new Error(`chart file "${name}" is larger than the maximum file size ${fileBytesMax}`)
        size += bytes.length
        files.set(path, bytes)
      }
    }
  }
  walk('')
  return files
}

const withoutBom = (bytes: Uint8Array): Uint8Array =>
  bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf ? bytes.subarray(3) : bytes

function chartFromFiles(given: ChartFiles, unpack: (archive: Uint8Array) => ChartFiles, depth = 0): Chart {
  if (depth > nestingMax) throw new Error(`subcharts are nested more than ${nestingMax} deep`)
  const raw: ChartFiles = new Map([...given].map(([path, bytes]) => [path, withoutBom(bytes)]))
  const yaml = (name: string): Values => {
    try {
      return raw.has(name) ? readValuesFile(raw.get(name)!, name) : {}
    } catch (error) {
      throw new Error(`cannot load ${name}: ${(error as Error).message}`, { cause: error })
    }
  }
  if (!raw.has('Chart.yaml')) throw new Error('Chart.yaml file is missing')
  const metadata = metadataOf({ ...yaml('Chart.yaml'), ...yaml('requirements.yaml') })
  const where = (test: (path: string) => boolean): ChartFiles => new Map([...raw].filter(([path]) => test(path)))
  const names = new Set([...raw.keys()].flatMap((path) => /^charts\/([^_.][^/]*)/.exec(path)?.[1] ?? []))
  const subcharts = [...names]
    .filter((name) => !name.endsWith('.prov'))
    .sort()
    .map((name) => {
      const prefix = `charts/${name}/`
      try {
        const inside = [...where((path) => path.startsWith(prefix))].map(
          ([path, bytes]) => [path.slice(prefix.length), bytes] as const,
        )
        const archive = raw.get(`charts/${name}`)
        return archive && !name.endsWith('.tgz')
          ? []
          : [chartFromFiles(archive ? unpack(archive) : new Map(inside), unpack, depth + 1)]
      } catch (error) {
        throw new Error(`error unpacking subchart ${name} in ${metadata.name}: ${(error as Error).message}`, {
          cause: error,
        })
      }
    })
  return {
    metadata,
    values: yaml('values.yaml'),
    schema: raw.get('values.schema.json'),
    templates: where((path) => path.startsWith('templates/')),
    files: where((path) => !notFiles.test(path)),
    raw,
    subcharts: subcharts.flat(),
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
