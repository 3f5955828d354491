import type { TestCommand, TestExpression } from 'unbash'
import { evaluate } from '../expansion/arithmetic.ts'
import { attempt } from './compound.ts'
import { escaped } from '../expansion/fields.ts'
import type { Interpreter } from './interpreter.ts'
import { binaryTest, numberComparisons, unaryTest, type ShellTests } from '../builtins/test-expression.ts'
import { traceCompound } from './trace.ts'
import { entriesOf, isAll, parseReference } from '../variables/variable.ts'
import { systemDialect } from '../../lib/regexp/dialects.ts'
import { PatternError } from '../../lib/regexp/nodes.ts'
import { posixPattern, quoteExtended } from '../../lib/regexp/posix.ts'
import { normalizeBytes } from '../../../kernel/byte-text.ts'

/** `[[ … ]]`. */
export async function runConditional(shell: Interpreter, node: TestCommand): Promise<void> {
  shell.state.status = await statusOf(shell, node.expression)
}

/** The tests of `-v`, `-o` and `-R`. */
export function shellTests({ state: { variables, options }, expansion }: Interpreter): ShellTests {
  return (operator, operand) => {
    if (operator === '-o') return options.has(operand)
    if (operator === '-R') return variables.find(operand)?.attributes.includes('n') ?? false
    const reference = parseReference(operand)
    if (!reference) return /^\d+$/.test(operand) && expansion.lookUp(operand) !== undefined
    const variable = variables.lookUp(reference.name)
    if (!isAll(reference.subscript)) return variables.read(reference) !== undefined
    return variable?.value instanceof Map ? variable.value.has(reference.subscript!) : entriesOf(variable).length > 0
  }
}

async function statusOf(shell: Interpreter, expression: TestExpression): Promise<number> {
  const { context, state, expansion } = shell
  switch (expression.type) {
    case 'TestGroup':
      return statusOf(shell, expression.expression)
    case 'TestNot': {
      const status = await statusOf(shell, expression.operand)
      return expression.negations.length % 2 === 0 ? status : Number(status === 0)
    }
    case 'TestLogical': {
      let status = 0
      for (const operand of expression.operands) {
        status = await statusOf(shell, operand)
        if ((status === 0) === (expression.operator === '||')) break
      }
      return status
    }
    case 'TestUnary': {
      const operand = await expansion.text(expression.operand)
      await traceCompound(shell, () => `[[ ${expression.operator} ${operand || "''"} ]]`)
      return unaryTest(context, expression.operator, operand, shellTests(shell)) ? 0 : 1
    }
    case 'TestBinary': {
      const { operator } = expression
      const left = await expansion.text(expression.left)
      const field = await expansion.field(expression.right)
      const ignoreCase = state.options.has('nocasematch')
      await traceCompound(shell, () => `[[ ${left || "''"} ${operator} ${field.text || "''"} ]]`)
      if (operator === '=~') return matchRegularExpression(shell, left, escaped(field, quoteExtended))
      if (operator === '=' || operator === '==' || operator === '!=') {
        const matches = expansion.glob(field, { extended: true, ignoreCase }).matches(expansion.localized(left))
        return matches === (operator === '!=') ? 1 : 0
      }
      const compare = numberComparisons[operator]
      if (!compare) return binaryTest(context, left, operator, field.text) ? 0 : 1
      return (await attempt(shell, '[[', () => compare(evaluate(state, left), evaluate(state, field.text)))) ? 0 : 1
    }
  }
}

function matchRegularExpression({ context, state, expansion }: Interpreter, text: string, source: string): number {
  try {
    const options = { ignoreCase: state.options.has('nocasematch'), utf8: state.isUtf8 }
    const pattern = posixPattern(expansion.localized(source), systemDialect(context, true), options)
    const match = pattern.exec(expansion.localized(text))
    if (state.flavour === 'bash')
      state.variables.setArray(
        'BASH_REMATCH',
        [...(match ?? [])].map((each) => normalizeBytes(each ?? '')),
      )
    return match ? 0 : 1
  } catch (error) {
    if (error instanceof PatternError) return 2
    throw error
  }
}
