import { decodeBytes, encodeBytes } from '../../../kernel/byte-text.ts'
import { decodeText } from '../../../kernel/text-file.ts'
import { writeArchive } from '../chart/archive.ts'
import { crdsOf, type Chart } from '../chart/chart.ts'
import { chartFromArchive, loadChart } from '../chart/load.ts'
import { scaffold } from '../chart/scaffold.ts'
import { withEnabledSubcharts } from '../chart/subcharts.ts'
import { baseName, cleanPath } from '../functions/strings.ts'
import { bool, text, type Helm, type HelmCommand } from '../helm.ts'
import { chartFlags, downloadChart, locateChart, wantedVersion } from '../repository/locate.ts'
import { parseVersion } from '../semver.ts'
import { toYaml } from '../values.ts'
import { updateDependencies } from './dependency.ts'
import { labelled } from '../../common/marks/labelled.ts'

/** The commands that create, package, pull and show charts. */

const destinationFlag = text('destination', 'directory to write the chart to', { short: 'd', default: '.' })
const archiveName = ({ name, version }: Chart['metadata']): string => `${name}-${version}.tgz`

export const createCommand: HelmCommand = {
  use: 'create NAME',
  short: 'generate a starter chart in a new directory',
  args: [1, 1],
  run(helm) {
    const folder = helm.args[0]!
    const name = baseName(folder)
    helm.print(`Creating ${folder}`)
    if (!/^[\w.-]{1,250}$/.test(name))
      throw new Error('chart name must match the regular expression "^[a-zA-Z0-9._-]+$"')
    for (const [path, content] of Object.entries(scaffold(name))) {
      if (helm.connector.kindOfPath(`${folder}/${path}`))
        helm.streams.err(...labelled(`WARNING: File "${folder}/${path}" already exists. Overwriting.\n`))
      helm.machine.write(`${folder}/${path}`, content)
    }
    helm.machine.makeDirectory(`${folder}/charts`)
  },
}

export const packageCommand: HelmCommand = {
  use: 'package [CHART_PATH] [...]',
  short: 'build a versioned .tgz archive from a chart directory',
  args: [1, Infinity],
  flags: [
    destinationFlag,
    text('version', "set the chart's version", {
      check: (value) => (parseVersion(value) ? undefined : 'invalid semantic version'),
    }),
    text('app-version', "set the chart's appVersion"),
    bool('dependency-update', 'update the dependencies first', 'u'),
  ],
  async run(helm) {
    const { flags, environment } = helm
    for (const folder of helm.args) {
      if (flags.bool('dependency-update')) await updateDependencies(helm, folder, false)
      const chart = await loadChart(helm, folder)
      withEnabledSubcharts(chart, {})
      const { version, appVersion } = chart.metadata
      const metadata = {
        ...chart.metadata,
        version: flags.text('version') || version,
        appVersion: flags.text('app-version') || appVersion,
      }
      const files = new Map([['Chart.yaml', new Uint8Array()], ...chart.raw]).set(
        'Chart.yaml',
        encodeBytes(toYaml(metadata)),
      )
      const destination = flags.text('destination').replace(/^\.$/, environment.workingFolder)
      const path = cleanPath(`${destination}/${archiveName(metadata)}`)
      helm.machine.write(path, writeArchive(metadata.name, files, environment.now()))
      helm.print(`Successfully packaged chart and saved it to: ${path}`)
    }
  },
}

async function pull(helm: Helm): Promise<void> {
  const { flags, machine } = helm
  for (const reference of helm.args) {
    const archive = await downloadChart(helm, reference, wantedVersion(helm), flags.text('repo'))
    const { metadata, raw } = await chartFromArchive(helm, archive, reference)
    const destination = flags.text('destination')
    const into = flags.text('untardir')
    const folder = cleanPath(`${into.startsWith('/') ? '' : destination}/${into}/${metadata.name}`)
    if (!flags.bool('untar')) machine.write(`${destination}/${archiveName(metadata)}`, archive)
    else if (helm.connector.kindOfPath(folder))
      throw new Error(`failed to untar: a file or directory with the name ${folder} already exists`)
    else untar(helm, folder, raw)
  }
}

/** Leaves no half of a chart, which would make the next attempt fail too. */
function untar({ machine }: Helm, folder: string, files: Chart['raw']): void {
  machine.makeDirectory(folder)
  try {
    for (const [path, bytes] of files) machine.write(`${folder}/${path}`, bytes)
  } catch (error) {
    machine.remove(folder)
    throw new Error(`failed to untar: ${(error as Error).message}`, { cause: error })
  }
}

export const pullCommand: HelmCommand = {
  use: 'pull [chart URL | repo/chartname] [...]',
  aliases: ['fetch'],
  short: 'download a chart from a repository, and optionally unpack it',
  args: [1, Infinity],
  flags: [
    ...chartFlags,
    destinationFlag,
    bool('untar', 'unpack the chart'),
    text('untardir', 'directory to unpack the chart into', { default: '.' }),
  ],
  run: pull,
}

const fileOf = ({ raw }: Chart, name: RegExp): string[] =>
  [...raw]
    .filter(([path]) => name.test(path))
    .map(([, bytes]) => `${bytes[0] === 0xff || bytes[0] === 0xfe ? decodeText(bytes) : decodeBytes(bytes)}\n`)
const sections: Readonly<Record<string, (chart: Chart) => string[]>> = {
  chart: ({ metadata }) => [`${toYaml(metadata)}\n`],
  values: (chart) => fileOf(chart, /^values\.yaml$/),
  readme: (chart) => fileOf(chart, /^readme(\.md|\.txt)?$/i).slice(0, 1),
  crds: (chart) => crdsOf(chart).map(({ content }) => `${content.replace(/^---\n/, '')}\n`),
}

export const showCommand: HelmCommand = {
  use: 'show',
  aliases: ['inspect'],
  short: "show a chart's definition, values, README or CRDs",
  subcommands: ['all', ...Object.keys(sections)].map((name) => ({
    use: `${name} [CHART]`,
    short:
      name === 'all'
        ? "show the chart's definition, values, README and CRDs"
        : `show the chart's ${name === 'chart' ? 'definition' : name}`,
    args: [1, 1],
    flags: chartFlags,
    async run(helm) {
      const chart = await locateChart(helm, helm.args[0]!)
      const parts = Object.entries(sections).flatMap(([section, read]) =>
        name === 'all' || name === section ? read(chart) : [],
      )
      helm.streams.out(parts.join('---\n'))
    },
  })),
}
