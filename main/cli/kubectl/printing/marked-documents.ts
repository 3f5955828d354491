import type { Span } from '../../../../preload/contract/terminal-marks.ts'
import { yamlSpans } from '../../../api/machinery/codec/yaml-format.ts'
import { jsonSpans } from '../../common/marks/json-spans.ts'
import { joined, type Printed } from '../../common/marks/printed.ts'
import { printJson } from './go-json.ts'
import { printYaml } from './go-yaml.ts'
import { printKyaml } from './kyaml.ts'

/** A longer document stays plain: it is many times what a terminal keeps, and has a span or two on every line. */
const markedLengthMax = 2 * 1024 * 1024

const document = (text: string, spansOf: (text: string) => Span[]): Printed =>
  text.length > markedLengthMax ? [text] : [text, () => spansOf(text)]

export const markedYaml = (value: unknown): Printed => document(printYaml(value), () => yamlSpans(value))
export const markedJson = (value: unknown): Printed => document(printJson(value), jsonSpans)
export const markedKyaml = (value: unknown): Printed => document(printKyaml(value), jsonSpans)

/** The spans of YAML documents that have `---` between them. */
export const yamlStreamSpans = (values: readonly unknown[]): readonly Span[] =>
  joined(values.flatMap((value) => [markedYaml(value), '---\n']))[1]!()
