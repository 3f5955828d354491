import { parseYamlTree, type YamlNode } from '../../api/machinery/codec/yaml-tree.ts'
import { isObject } from '../../api/machinery/json-value.ts'
import type { Unstructured } from '../../api/machinery/object.ts'

/** An object of the user's, with the place that it came from. */
export interface Manifest {
  readonly object: Unstructured
  /** As the user named it. For a chart, the template; for a kustomization, its file. */
  readonly file: string
  /** The document's text and first line, counted from 1. Absent for rendered objects. */
  readonly document?: { readonly text: string; readonly line: number; readonly path: string }
  /** For a kustomization's object, the name by which that kustomization's patches find it. */
  readonly patchName?: { readonly name: string; readonly namespace?: string } | undefined
}

/** The input cannot be used. `problems` are the lines of the message, and name the files. */
export class InputError extends Error {
  readonly problems: readonly string[]

  constructor(...problems: string[]) {
    super(problems.join('\n'))
    this.name = 'InputError'
    this.problems = problems
  }
}

/** The kinds that a CustomResourceDefinition serves, as `GROUP/VERSION/KIND`. None for another object. */
export function definedKinds({ kind, spec }: Unstructured): string[] {
  if (kind !== 'CustomResourceDefinition' || !isObject(spec)) return []
  const { group, names, versions } = spec
  if (!isObject(names) || !Array.isArray(versions)) return []
  return versions.flatMap((version) =>
    isObject(version) && version.served ? `${String(group)}/${String(version.name)}/${String(names.kind)}` : [],
  )
}

/** `FILE:LINE` of a field such as `spec.ports[0].port`, or of the nearest enclosing one that is written. */
export function placeOf({ file, document }: Pick<Manifest, 'file' | 'document'>, field = ''): string {
  if (!document) return file
  let line = 0
  try {
    line = lineOf(parseYamlTree(document.text), document.path + field)
  } catch {
    // JSON has escapes that YAML lacks.
  }
  return `${file}:${document.line + line}`
}

/** Keys may contain dots, so the path is matched against the keys that exist instead of being split. */
function lineOf(node: YamlNode, path: string, line = node.line): number {
  if (node.kind === 'sequence') {
    const [step = '', index] = /^\[(\d+)\]/.exec(path) ?? []
    const item = node.children[Number(index)]
    return item ? lineOf(item, path.slice(step.length)) : line
  }
  if (node.kind !== 'mapping') return line
  const rest = path.replace(/^\./, '')
  for (let at = node.children.length - 2; at >= 0; at -= 2) {
    const key = node.children[at]!
    const step = [key.text, `[${key.text}]`].find(
      (each) => rest.startsWith(each) && /^([.[]|$)/.test(rest.slice(each.length)),
    )
    if (step) return lineOf(node.children[at + 1]!, rest.slice(step.length), key.line)
  }
  return line
}
