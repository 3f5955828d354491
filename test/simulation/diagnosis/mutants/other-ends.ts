import { fieldsOf, isLeaf, pathText, type Application, type Manifest } from './application.ts'
import type { Mutant } from './mutation.ts'

const portField = /\.(port|targetPort|containerPort|ports\[\d+\]\.name)$/
const labelField = /\.(labels|matchLabels|selector)\.|Selector\.matchExpressions\[\d+\]\.values/

/** The names, keys, ports and labels that an object holds. */
function holdings(object: Manifest): string[] {
  const held = fieldsOf(object)
    .filter(isLeaf)
    .flatMap(({ path, value }) => {
      const text = String(value)
      if (portField.test(pathText(path)) || labelField.test(pathText(path))) return [text]
      const isData = path[0] === 'data' || path[0] === 'stringData'
      // Ports also appear in addresses, flags and configuration files.
      const ports = text.match(/(?<=^|[\s:=])\d{2,5}(?![\w.])/g) ?? []
      return [...(isData ? [String(path[1])] : []), ...(typeof value === 'string' ? ports : [])]
    })
  return [object.metadata.name, ...held]
}

/** The sound objects at the far end of whatever reference the mutation broke. */
export function otherEnds({ objects }: Application, { sound, lost }: Mutant): Manifest[] {
  const values = fieldsOf([lost])
    .filter(isLeaf)
    .map(({ value }) => String(value))
  // A host name refers to each of its parts.
  const references = new Set(values.flatMap((value) => [value, ...value.split('.')]))
  return objects.filter((object) => object !== sound && holdings(object).some((held) => references.has(held)))
}
