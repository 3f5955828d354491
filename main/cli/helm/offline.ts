import type { RandomSource } from '../../api/machinery/x509/numbers.ts'
import { Factory, type Connector } from '../common/connection/factory.ts'
import { parseCommandFlags } from '../common/flags.ts'
import type { Environment, Streams } from '../streams.ts'
import type { Capabilities } from './chart/built-in-objects.ts'
import type { Chart } from './chart/chart.ts'
import { loadChart } from './chart/load.ts'
import { withEnabledSubcharts } from './chart/subcharts.ts'
import { givenValues, valueFlags } from './commands/value-flags.ts'
import { globalFlags, kubectlValues } from './global-flags.ts'
import { Helm } from './helm.ts'
import type { HelmMachine } from './machine.ts'
import { render, type Rendered } from './release/render.ts'
import { checkReleaseName } from './release/storage.ts'

export interface OfflineRequest {
  /** A chart's folder or archive. */
  readonly path: string
  readonly values: readonly string[]
  readonly set: readonly string[]
  readonly setString: readonly string[]
  /** Default: the chart's name. */
  readonly releaseName: string | undefined
  readonly namespace: string
  readonly capabilities: (chart: Chart) => Capabilities
  readonly random: RandomSource
  readonly now: number
  readonly note: NonNullable<Streams['note']>
  /** Gets each of Helm's warnings, such as that of a file name in the wrong case. */
  readonly warn: (warning: string) => void
  readonly files: Pick<HelmMachine, 'list' | 'gunzip'> & {
    read(path: string): Uint8Array
    kindOf(path: string): 'file' | 'folder' | undefined
  }
}

export interface OfflineChart extends Rendered {
  readonly chart: Chart
  readonly releaseName: string
}

/** Renders a local chart for a first install. It has no kubeconfig, cluster or network, and writes nothing. */
export async function renderOffline(request: OfflineRequest): Promise<OfflineChart> {
  const helm = offlineHelm(request)
  const values = await givenValues(helm)
  const loaded = await loadChart(helm, request.path)
  if (loaded.metadata.type === 'library') throw new Error('library charts are not installable')
  const chart = withEnabledSubcharts(loaded, values)
  const name = request.releaseName ?? chart.metadata.name.toLowerCase().replace(/[^a-z0-9.]+/g, '-')
  checkReleaseName(name)
  const capabilities = request.capabilities(chart)
  const rendered = await render(helm, {
    chart,
    values,
    name,
    capabilities,
    revision: 1,
    isUpgrade: false,
    online: false,
  })
  return { ...rendered, chart, releaseName: name }
}

function unavailable(): never {
  throw new Error('only local files can be read here')
}

function offlineHelm({ files, random, note, warn, now, namespace, ...given }: OfflineRequest): Helm {
  const { values: flags } = parseCommandFlags(
    [...valueFlags, ...globalFlags],
    [
      `--namespace=${namespace}`,
      // The flag is a CSV list, and a path may contain a comma.
      ...given.values.map((file) => `--values="${file.replaceAll('"', '""')}"`),
      ...given.set.map((line) => `--set=${line}`),
      ...given.setString.map((line) => `--set-string=${line}`),
    ],
  )
  const err = (text: string): void => {
    if (text.startsWith('WARNING: ')) warn(text.slice('WARNING: '.length).trim())
  }
  const streams: Streams = {
    ...{ out: () => {}, err, note, inputIsTerminal: false },
    ...{ readInput: unavailable, onInput: unavailable, onInterrupt: unavailable },
  }
  const environment: Environment = {
    ...{ variables: {}, homeFolder: '', workingFolder: '', now: () => now },
    ...{ sleep: unavailable, after: unavailable },
  }
  const connector: Connector = {
    readFile: async (path) => files.read(path),
    readFileNow: files.read,
    kindOfPath: files.kindOf,
    ...{ access: unavailable, config: unavailable, configPath: unavailable, changeConfig: unavailable },
    ...{ transport: unavailable, machine: { which: unavailable, capture: unavailable } },
  }
  const machine: HelmMachine = {
    ...{ random, list: files.list, gunzip: files.gunzip, pay: async () => {} },
    ...{ write: unavailable, makeDirectory: unavailable, remove: unavailable, linkTarget: unavailable },
    ...{ download: unavailable, ociTags: unavailable, ociChart: unavailable },
  }
  const factory = new Factory(kubectlValues(flags), streams, environment, connector)
  return new Helm({ flags, args: [], streams, environment, machine }, factory)
}
