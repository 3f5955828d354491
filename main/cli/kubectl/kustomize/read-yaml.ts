import { parse } from 'yaml'
import { parseYaml } from '../../../api/machinery/codec/yaml.ts'
import { checkYamlDepth } from '../../../api/machinery/codec/yaml-depth.ts'
import { checkYamlSize } from '../../../api/machinery/codec/yaml-size.ts'

/** Parses one document as YAML 1.2, as kustomize does, so `y` and `on` are strings. Throws DecodeError. */
export function readYaml(text: string, limited = true): unknown {
  if (limited) checkYamlSize(text)
  checkYamlDepth(text)
  try {
    return parse(text, { version: '1.2', uniqueKeys: false, merge: true, logLevel: 'error' })
  } catch {
    return parseYaml(text, 'last wins', false)
  }
}
