import { GoTemplates } from '../../../api/machinery/go-template/execute.ts'
import { isMap } from '../../../api/machinery/go-template/values.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import type { RandomSource } from '../../../api/machinery/x509/numbers.ts'
import { decodeBytes } from '../../../kernel/byte-text.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { fileText } from '../../common/file-text.ts'
import { collectionFunctions } from '../functions/collections.ts'
import { cryptoFunctions } from '../functions/crypto.ts'
import { dateFunctions } from '../functions/dates.ts'
import { checkSize, fn, withMethods, type Functions } from '../functions/define.ts'
import { encodingFunctions } from '../functions/encodings.ts'
import { numberFunctions } from '../functions/numbers.ts'
import { baseName, stringFunctions } from '../functions/strings.ts'
import { urlFunctions } from '../functions/urls.ts'
import { refusal } from '../unsimulated.ts'
import type { Values } from '../values.ts'
import { capabilitiesObject, chartObject, filesObject, type Capabilities } from './built-in-objects.ts'
import type { Chart } from './chart.ts'

/** Rendering cannot yield to the event loop, so it fails past these limits. A step takes about a microsecond. */
const stepsMax = 4_000_000
const stepsPerAction = 5
const depthMax = 100
const outputMiBMax = 64
/** Helm functions that are not implemented. A chart still renders unless it calls one. */
const notSimulated = 'abbrevboth decryptAES derivePassword encryptAES'.split(' ')

export interface RenderOptions {
  /** The `.Release` template object. */
  readonly release: Values
  readonly capabilities: Capabilities
  readonly random: RandomSource
  readonly now: number
  readonly lookup?: (apiVersion: string, kind: string, namespace: string, name: string) => Values
  /** Reports a function whose result differs from the real one's. */
  readonly note: (feature: string, instead: string) => void
  /** For `helm lint`: `required` and `fail` do not fail. */
  readonly lenient?: boolean
  /** Counts the rendering steps, even when rendering fails. */
  readonly meter: { steps: number }
}

interface Source {
  readonly name: string
  readonly text: string
  readonly scope: Values
  readonly basePath: string
}

const failure = { start: '\0fail(', end: ')\0' }

/** Returns the output of each template, by template name. Throws an Error with Helm's message. */
export function renderTemplates(chart: Chart, values: Values, options: RenderOptions): Map<string, string> {
  const sources: Source[] = []
  const shared = { Release: options.release, Capabilities: capabilitiesObject(options.capabilities) }
  collect(chart, chart.metadata.name, values, shared, sources)
  // Parse the most deeply nested charts first, so that a parent's definitions override theirs.
  const depth = ({ name }: Source): number => name.split('/').length
  sources.sort((a, b) => depth(b) - depth(a) || (a.name < b.name ? 1 : -1))
  const engine = new Engine(options)
  for (const source of sources) engine.parse(source)
  const shown = sources.filter(({ name }) => !baseName(name).startsWith('_'))
  const outputs = new Map<string, string>()
  let length = 0
  for (const source of shown) {
    const output = engine.render(source)
    if ((length += output.length) > outputMiBMax * 2 ** 20)
      throw new Error(`the chart renders more than ${outputMiBMax} MiB, which is Orrery's limit`)
    outputs.set(source.name, output)
  }
  return outputs
}

function collect(chart: Chart, path: string, values: Values, shared: Values, sources: Source[]): Values {
  const subcharts = chart.subcharts.map((sub) => {
    const { name } = sub.metadata
    return [name, collect(sub, `${path}/charts/${name}`, isMap(values[name]) ? values[name] : {}, shared, sources)]
  })
  const scope = {
    ...shared,
    Chart: chartObject(chart.metadata, !path.includes('/')),
    Files: filesObject(chart.files),
    Values: withMethods(values, { AsMap: fn('', () => values) }),
    Subcharts: Object.fromEntries(subcharts) as Values,
  }
  for (const [name, bytes] of chart.templates) {
    // Bytes that are not UTF-8 are kept, and refused only if they reach a manifest.
    const text =
      bytes[0] === 0xff || bytes[0] === 0xfe || bytes.includes(0)
        ? fileText(bytes, `${path}/${name}`)
        : decodeBytes(bytes)
    if (chart.metadata.type !== 'library' || baseName(name).startsWith('_'))
      sources.push({ name: `${path}/${name}`, text, scope, basePath: `${path}/templates` })
  }
  return scope
}

class Engine {
  readonly #options: RenderOptions
  /** `tpl` swaps in a copy, so that the templates it defines do not outlive the call. */
  #templates: GoTemplates
  #depth = 0
  /** Kept here, because the template engine passes on only the message of an error. */
  #refusal: NotSimulatedError | undefined

  constructor(options: RenderOptions) {
    this.#options = options
    const all: Functions = {
      ...stringFunctions(),
      ...collectionFunctions(),
      ...numberFunctions(),
      ...encodingFunctions(),
      ...urlFunctions(),
      ...dateFunctions(options.now, options.note),
      ...cryptoFunctions(options, (steps) => this.#spend(steps)),
      ...this.#ownFunctions(),
    }
    const functions = Object.fromEntries(
      Object.entries(all).map(([name, each]) => [
        name,
        { ...each, call: (...values: readonly unknown[]) => this.#metered(name, values, this.#call(each, values)) },
      ]),
    )
    this.#templates = new GoTemplates({ functions, missingKey: 'zero', onStep: () => this.#spend(1) })
  }

  parse({ name, text }: Source): void {
    for (let at = text.indexOf('{{'); at >= 0; at = text.indexOf('{{', at + 2)) this.#spend(stepsPerAction)
    try {
      this.#templates.parse(name, text)
    } catch (error) {
      const parts = (error as Error).message.split(': ')
      throw new Error(`parse error at (${parts.length > 1 ? parts[1] : name}): ${parts.at(-1)}`, { cause: error })
    }
  }

  render({ name, scope, basePath }: Source): string {
    scope['Template'] = { Name: name, BasePath: basePath }
    try {
      return this.#execute(name, scope).replaceAll('<no value>', '')
    } catch (error) {
      throw this.#refusal ?? new Error(explain(name, (error as Error).message), { cause: error })
    }
  }

  #spend(steps: number): void {
    if ((this.#options.meter.steps += steps) > stepsMax)
      throw new Error(`rendering takes more than ${stepsMax} steps, which is Orrery's limit`)
  }

  #call({ call }: Functions[string], values: readonly unknown[]): unknown {
    try {
      return call(...values)
    } catch (error) {
      if (error instanceof NotSimulatedError) this.#refusal = error
      throw error
    }
  }

  #metered(name: string, [first]: readonly unknown[], result: unknown): unknown {
    if (typeof first === 'string' && name.startsWith('fromYaml')) this.#spend(first.length / 2)
    this.#spend(1 + (typeof result === 'string' ? result.length / 64 : Array.isArray(result) ? result.length / 8 : 0))
    return result
  }

  #execute(name: string, data: unknown): string {
    if (!this.#templates.has(name))
      throw new Error(`template: no template ${quote(name)} associated with template "gotpl"`)
    if (this.#depth >= depthMax)
      throw new Error(`rendering template has a nested reference name: ${name}: unable to execute template`)
    let output = ''
    this.#depth++
    try {
      this.#templates.execute(name, data, (text) => checkSize((output += text).length))
    } finally {
      this.#depth--
    }
    return output
  }

  #tpl(text: string, data: unknown): string {
    if (!text.includes('{{')) return text.replaceAll('<no value>', '')
    const outer = this.#templates
    this.#spend(text.length / 8)
    try {
      this.#templates = new GoTemplates(outer).parse('gotpl', text)
      return this.#execute('gotpl', data).replaceAll('<no value>', '')
    } finally {
      this.#templates = outer
    }
  }

  #ownFunctions(): Functions {
    const { lenient, lookup } = this.#options
    const fail = (message: string): string => {
      if (lenient) return ''
      throw new Error(failure.start + message + failure.end)
    }
    const absent = (name: string): Functions[string] =>
      fn('a*', () => {
        throw refusal(`the Helm function ${name}`)
      })
    return {
      ...Object.fromEntries(notSimulated.map((name) => [name, absent(name)])),
      include: fn('sa', (name, data) => this.#execute(name, data)),
      tpl: fn('sa', (text, data) => this.#tpl(text, data)),
      required: fn('sa', (message, value) => (value === null || value === '' ? fail(message) : value)),
      fail: fn('s', fail),
      lookup: fn('ssss', (...words) => lookup?.(...words) ?? {}),
      hello: fn('', () => 'Hello!'),
      getHostByName: fn('s', () => ''),
    }
  }
}

/** Rewrites a template error in Helm's format, with one entry for each template in the call stack. */
function explain(name: string, message: string): string {
  const frames = message.split(/(?:^| )template: (?=\S+:\d+:\d+: executing )/).slice(1)
  const start = message.indexOf(failure.start)
  if (start >= 0) {
    const text = message.slice(start + failure.start.length, message.lastIndexOf(failure.end))
    return `execution error at (${frames[0]!.split(': ')[0]}): ${text}`
  }
  if (frames.length === 0) return `execution error in (${name}): ${message}`
  // Helm reformats the message only if every error in the chain comes from the template engine.
  if (frames.length <= 8 && /: error calling \w+: (?!template: no)/.test(frames.at(-1)!)) return message
  const lines = frames.map((frame) =>
    frame.replace(/: (executing ".*?" at <.*?>:) /s, '\n  $1\n    ').replace(' template: no', '\ntemplate: no'),
  )
  return (lines.length > 8 ? [...lines.slice(0, 4), '…', ...lines.slice(-3)] : lines).join('\n')
}
