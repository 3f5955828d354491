import { fileText } from '../../common/file-text.ts'
import type { Values } from '../values.ts'

export interface Dependency {
  readonly name: string
  readonly version?: string
  readonly repository?: string
  readonly condition?: string
  readonly tags?: readonly string[]
  readonly enabled?: boolean
  readonly 'import-values'?: readonly unknown[]
  readonly alias?: string
}

/** The contents of Chart.yaml. */
export interface Metadata {
  readonly apiVersion: string
  readonly name: string
  readonly version: string
  readonly appVersion?: string
  readonly description?: string
  readonly type?: string
  readonly icon?: string
  readonly home?: string
  readonly kubeVersion?: string
  readonly deprecated?: boolean
  readonly keywords?: readonly string[]
  readonly sources?: readonly string[]
  readonly maintainers?: readonly Readonly<Record<string, string>>[]
  readonly annotations?: Readonly<Record<string, string>>
  readonly dependencies?: readonly Dependency[]
  readonly condition?: string
  readonly tags?: string
}

/** File contents by path within the chart. */
export type ChartFiles = ReadonlyMap<string, Uint8Array>

export interface Chart {
  readonly metadata: Metadata
  readonly values: Values
  readonly schema?: Uint8Array
  readonly templates: ChartFiles
  /** The files that templates can read through `.Files`. */
  readonly files: ChartFiles
  /** Every file of the chart, including those of subcharts. */
  readonly raw: ChartFiles
  readonly subcharts: readonly Chart[]
}

/** Returns the chart and all its subcharts, each with the path prefix of its template names. */
function allCharts(chart: Chart, path: string = chart.metadata.name): { chart: Chart; path: string }[] {
  return [{ chart, path }, ...chart.subcharts.flatMap((sub) => allCharts(sub, `${path}/charts/${sub.metadata.name}`))]
}

export function crdsOf(root: Chart): { path: string; content: string }[] {
  return allCharts(root).flatMap(({ chart, path }) =>
    [...chart.files]
      .filter(([name]) => /^crds\/.*\.(ya?ml|json)$/i.test(name))
      .map(([name, bytes]) => ({ path: `${path}/${name}`, content: fileText(bytes, `${path}/${name}`) })),
  )
}
