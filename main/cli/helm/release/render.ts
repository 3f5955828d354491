import { notSimulated } from '../../streams.ts'
import type { Capabilities } from '../chart/built-in-objects.ts'
import type { Chart } from '../chart/chart.ts'
import { computeValues } from '../chart/coalesce.ts'
import { renderTemplates } from '../chart/engine.ts'
import { checkSchemas } from '../chart/schema.ts'
import type { Helm } from '../helm.ts'
import { satisfies } from '../semver.ts'
import { manual } from '../unsimulated.ts'
import type { Values } from '../values.ts'
import { checkEncoding, unescapeSurrogates } from './encoding.ts'
import { InvalidYaml, parseManifest, sortManifests, withSource, type Manifest } from './manifests.ts'
import type { Hook } from './release.ts'

const lookupRoundsMax = 10

export interface RenderRequest {
  /** The chart, with disabled subcharts already removed. */
  readonly chart: Chart
  readonly values: Values
  readonly name: string
  readonly revision: number
  readonly isUpgrade: boolean
  readonly capabilities: Capabilities
  /** Whether `lookup` queries the cluster. */
  readonly online: boolean
  readonly skipSchema?: boolean
  readonly subchartNotes?: boolean
  readonly lenient?: boolean
}

export interface Rendered {
  readonly manifests: readonly Manifest[]
  readonly hooks: Hook[]
  readonly notes: string
}

export async function render(helm: Helm, request: RenderRequest): Promise<Rendered> {
  const { chart, capabilities } = request
  const { kubeVersion, name } = chart.metadata
  if (kubeVersion && !satisfies(capabilities.kubeVersion.replace(/[-+].*/, ''), kubeVersion))
    throw new Error(
      `chart requires kubeVersion: ${kubeVersion} which is incompatible with Kubernetes ${capabilities.kubeVersion}`,
    )
  if (!request.skipSchema) checkSchemas(chart, computeValues(chart, request.values))
  const outputs = await renderWithLookups(helm, request)
  const notes: string[] = []
  for (const [path, text] of [...outputs].filter(([each]) => each.endsWith('NOTES.txt'))) {
    if (request.subchartNotes || path === `${name}/templates/NOTES.txt`) notes.unshift(text)
    outputs.delete(path)
  }
  const parse = async (path: string, content: string): Promise<unknown> => {
    const setFiles = helm.flags.list('set-file')
    let object: unknown
    try {
      object = parseManifest(path, content)
    } catch (error) {
      if ((error as Error).message.includes('invalid Unicode character escape'))
        checkEncoding({ path, content: unescapeSurrogates(content), object }, chart, setFiles)
      throw error
    }
    checkEncoding({ path, content, object }, chart, setFiles)
    await helm.environment.pace?.(content.length)
    return object
  }
  try {
    return { ...(await sortManifests(outputs, parse)), notes: notes.join('\n') }
  } catch (error) {
    if (error instanceof InvalidYaml)
      error.output = [...outputs]
        .filter(([, text]) => text.trim() !== '')
        .map(([path, text]) => withSource(path, text))
        .join('')
    throw error
  }
}

/**
 * Templates are synchronous and cannot wait for `lookup`. So render, fetch the requested objects, and repeat until
 * there are no new lookups.
 */
async function renderWithLookups(helm: Helm, request: RenderRequest): Promise<Map<string, string>> {
  const { chart, values, isUpgrade, capabilities, lenient } = request
  const results = new Map<string, Values>()
  const notes = new Map<string, string>()
  for (let round = 1; round <= lookupRoundsMax; round++) {
    const lookups = new Map<string, [string, string, string, string]>()
    const lookup = (...query: [string, string, string, string]): Values => {
      const key = JSON.stringify(query)
      if (!results.has(key)) lookups.set(key, query)
      return structuredClone(results.get(key) ?? {})
    }
    const release = {
      Name: request.name,
      Namespace: helm.namespace,
      Revision: BigInt(request.revision),
      IsInstall: !isUpgrade,
      IsUpgrade: isUpgrade,
      Service: 'Helm',
    }
    const meter = { steps: 0 }
    const note = (feature: string, instead: string): void => void notes.set(feature, instead)
    const options = {
      note,
      release,
      capabilities,
      random: helm.machine.random,
      now: helm.environment.now(),
      lenient,
      meter,
    }
    let outcome: Map<string, string> | Error
    try {
      outcome = renderTemplates(chart, computeValues(chart, values), { ...options, ...(request.online && { lookup }) })
    } catch (error) {
      outcome = error as Error
    }
    await helm.machine.pay(meter.steps / 1_000)
    let foundAny = false
    for (const [key, query] of lookups) {
      const answer = await helm.cluster.lookup(...query)
      foundAny ||= Object.keys(answer).length > 0
      results.set(key, answer)
    }
    if (foundAny) continue
    if (outcome instanceof Error) throw outcome
    for (const [feature, instead] of notes) notSimulated(helm.streams, feature, instead, { manual })
    return outcome
  }
  throw new Error(`the templates' lookup calls depend on each other more than ${lookupRoundsMax} levels deep`)
}
