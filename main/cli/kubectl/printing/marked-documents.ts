import { yamlSpans } from '../../../api/machinery/codec/yaml-format.ts'
import { jsonSpans } from '../../common/marks/json-spans.ts'
import type { Printed } from '../../common/marks/printed.ts'
import { printJson } from './go-json.ts'
import { printYaml } from './go-yaml.ts'

/** A longer document stays plain: it is many times what a terminal keeps, and has a span or two on every line. */
const markedLengthMax = 2 * 1024 * 1024

export function markedYaml(value: unknown): Printed {
  const text = printYaml(value)
  return text.length > markedLengthMax ? [text] : [text, () => yamlSpans(value)]
}

export function markedJson(value: unknown): Printed {
  const text = printJson(value)
  return text.length > markedLengthMax ? [text] : [text, () => jsonSpans(text)]
}
