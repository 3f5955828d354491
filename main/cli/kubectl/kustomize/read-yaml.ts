import { checkYamlSize } from '../../../api/machinery/codec/yaml-size.ts'
import { parseYamlTree } from '../../../api/machinery/codec/yaml-tree.ts'
import { yamlValue } from '../../../api/machinery/codec/yaml-values.ts'
import { parseYaml } from '../../../api/machinery/codec/yaml.ts'

/** Parses one document as kustomize does, with go-yaml 3, so `y` and `on` are strings. Throws DecodeError. */
export function readYaml(text: string, limited = true): unknown {
  if (limited) checkYamlSize(text)
  try {
    return yamlValue(parseYamlTree(text), { refuseRepeatedKeys: false, goYaml: 3 })
  } catch {
    // JSON has escapes that YAML lacks. Anything else fails again, with the same error.
    return parseYaml(text, 'last wins', false)
  }
}
