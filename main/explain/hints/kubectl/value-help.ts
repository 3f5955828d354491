/** Says what a flag does with the value that it was given, in the words of Tab's list. */
import type { DeclaredFlag } from '../../../api/machinery/flags/reading.ts'
import { CliError } from '../../../cli/common/cli-error.ts'
import { valueMeanings } from '../../../cli/common/completion/flag-values.ts'
import { compileJsonPath, type Step, type TemplateNode } from '../../../cli/kubectl/printing/json-path.ts'
import { withFullStop } from '../../../text/marked-text.ts'

/** The reading of a longer template would be harder to follow than the template. */
const templateLengthMax = 300

/** Returns undefined if the value is not one of the flag's fixed words. */
export function valueHelp({ name, type, help = '' }: DeclaredFlag, value: string): string | undefined {
  if (type === 'bool') return undefined
  const [, word = '', template = ''] = /^([^=]*=?)(.*)$/s.exec(value) ?? []
  const meaning = valueMeanings({ name, help }).get(word)
  if (meaning === undefined) return undefined
  if (name !== 'output') return `${withFullStop(help)} With ${word}: ${meaning}`
  const reading = /^jsonpath(?:-as-json)?=$/.test(word) ? templateReading(template) : ''
  return `Print ${meaning}${reading && `: ${reading}`}`
}

function templateReading(template: string): string {
  try {
    return template.length > templateLengthMax ? '' : nodesReading(compileJsonPath(template).nodes)
  } catch (error) {
    if (!(error instanceof CliError)) throw error
    return ''
  }
}

function nodesReading(nodes: readonly TemplateNode[]): string {
  const readings = nodes.map((node) => {
    if (node.type === 'text') return ''
    const path = stepsReading(node.steps)
    return node.type === 'path' ? path : `${path}, and for each (${nodesReading(node.body)})`
  })
  return readings.filter(Boolean).join(', then ')
}

const stepsReading = (steps: readonly Step[]): string => steps.map(stepReading).join(' → ')

const comparisons: Readonly<Record<string, string>> = { '==': 'is', '!=': 'is not' }

function stepReading(step: Step): string {
  switch (step.type) {
    case 'root':
      return 'the whole result'
    case 'field':
      return step.name
    case 'literal':
      return JSON.stringify(step.value)
    case 'wildcard':
      return 'every item'
    case 'recursive':
      return 'at any depth'
    case 'union':
      return step.paths.map(stepsReading).join(' and ')
    case 'slice':
      if (!step.single) return `the items ${step.from ?? ''}:${step.to ?? ''}`
      return step.from === -1 ? 'the last item' : step.from ? `the item at index ${step.from}` : 'the first item'
    case 'filter': {
      const test = step.right ? `${comparisons[step.operator] ?? step.operator} ${stepsReading(step.right)}` : 'exists'
      return `the items whose ${step.left.map(stepReading).join('.')} ${test}`
    }
  }
}
