import { isLabelValue, isQualifiedName } from '../../api/machinery/names.ts'
import { forbiddenLabelChanges } from '../../api/kinds/core/cluster/node-labels.ts'
import { SpecError } from './spec-error.ts'

/** Refuses labels that would keep a kubelet from registering its node. */
export function parseNodeLabels(value: unknown, where: string): Record<string, string> {
  const isMapping = typeof value === 'object' && value !== null && !Array.isArray(value)
  if (!isMapping || Object.values(value).some((text) => typeof text !== 'string')) {
    throw new SpecError(`${where}.labels must be a mapping of strings`)
  }
  const labels = value as Record<string, string>
  for (const [key, text] of Object.entries(labels)) {
    const [problem] = [...isQualifiedName(key), ...isLabelValue(text)]
    if (problem) throw new SpecError(`${where}.labels: ${JSON.stringify(`${key}=${text}`)} is invalid: ${problem}`)
  }
  const [reserved] = forbiddenLabelChanges(labels, undefined)
  if (reserved) {
    throw new SpecError(`${where}.labels: a kubelet may not set ${reserved}; add it later with kubectl label node`)
  }
  return labels
}
