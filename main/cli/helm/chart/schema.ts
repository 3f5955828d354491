import { format, Validator, type Schema, type SchemaDraft } from '@cfworker/json-schema'
import { isMap } from '../../../api/machinery/go-template/values.ts'
import { LinearRegExp } from '../../../api/machinery/linear-regexp.ts'
import { decodeTextStrictly } from '../../../kernel/text-file.ts'
import { asJson, type Values } from '../values.ts'
import type { Chart } from './chart.ts'

/** Schema keywords whose errors only report that a nested check failed. */
const summaries = new Set(['properties', 'patternProperties', 'items', 'prefixItems', '$ref', 'allOf', 'false', 'if'])

/** Validates the values against each chart's `values.schema.json`. Throws an Error that lists the violations. */
export function checkSchemas(root: Chart, values: Values): void {
  const report = (chart: Chart, own: unknown): string =>
    (chart.schema ? problems(chart, chart.schema, own) : '') +
    chart.subcharts.map((sub) => report(sub, (own as Values)[sub.metadata.name] ?? {})).join('')
  const text = report(root, values)
  if (text !== '')
    throw new Error(`values don't meet the specifications of the schema(s) in the following chart(s):\n${text}`)
}

function problems({ metadata }: Chart, bytes: Uint8Array, values: unknown): string {
  const patterns: string[] = []
  // Turn each `pattern` into a custom format that uses RE2, so that a chart's regular expression cannot hang the lab.
  const linear = (_: string, value: unknown): unknown => {
    if (!isMap(value) || typeof value['pattern'] !== 'string') return value
    const { pattern, ...rest } = value
    const expression = new LinearRegExp(pattern)
    const name = `pattern ${pattern}`
    patterns.push(name)
    format[name] = (text) => expression.test(text)
    return { ...rest, allOf: [...((rest['allOf'] as unknown[] | undefined) ?? []), { format: name }] }
  }
  try {
    const schema = JSON.parse(decodeTextStrictly(bytes), linear) as Schema
    const draft = /draft-0([47])|draft-06|2019-09/.exec(schema.$schema ?? '')
    const version = (!draft ? '2020-12' : draft[0] === '2019-09' ? draft[0] : (draft[1] ?? '7')) as SchemaDraft
    const { errors } = new Validator(schema, version, false).validate(asJson(values))
    const lines = errors
      .filter(({ keyword }) => !summaries.has(keyword))
      .map(({ instanceLocation, error }) => `- at '${decodeURI(instanceLocation.slice(1))}': ${error}\n`)
    return errors.length === 0 ? '' : `${metadata.name}:\n${lines.join('')}`
  } catch (error) {
    const [reason] = (error as Error).message.split('\n')
    return `${metadata.name}:\nvalues.schema.json cannot be used: ${reason} (--skip-schema-validation skips it)\n`
  } finally {
    for (const name of patterns) Reflect.deleteProperty(format, name)
  }
}
