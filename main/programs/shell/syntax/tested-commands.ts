import { forEachChild, type Command, type SyntaxNode } from 'unbash'
import { parseJoined } from './joined-substitutions.ts'

const expands = /[$`*?{~]|[<>]\(/

/** Counts the words that a typed command shares with `argv`. It is 0 if one of its plain arguments is missing there. */
function likeness({ name, args }: Command, argv: readonly string[]): number {
  const plain = args.flatMap((word) => (word.type === 'Word' && !expands.test(word.text) ? word.value : []))
  return plain.every((word) => argv.includes(word)) ? plain.length + Number(name?.text === argv[0]) : 0
}

/** Whether `parent` has a plan for the failure of `child`. In a loop, `a && break` tries again. */
function tests(parent: SyntaxNode, child: SyntaxNode, isInLoop: boolean): boolean {
  if (parent.type === 'If' || parent.type === 'Elif' || parent.type === 'While') return child === parent.clause
  if (parent.type === 'Pipeline') return parent.prefixes.some(({ type }) => type === 'Negation')
  if (parent.type !== 'AndOr') return false
  const following = parent.operators.slice(parent.commands.findIndex((each) => each === child))
  return following.includes('||') || (isInLoop && following.length > 0)
}

/** Tells whether a line expects that the command which became `argv` may fail, as in `a || b` or a condition. */
export function isTestedIn(line: string, argv: readonly string[]): boolean {
  const found: { score: number; isTested: boolean }[] = []
  const visit = (node: SyntaxNode, isTested: boolean, isInLoop: boolean): void => {
    if (node.type === 'Command') found.push({ score: likeness(node, argv), isTested })
    const loops = isInLoop || ['For', 'ArithmeticFor', 'While'].includes(node.type)
    forEachChild(node, (child) => visit(child, isTested || tests(node, child, isInLoop), loops))
  }
  visit(parseJoined(line), false, false)
  const best = found.reduce((most, { score }) => Math.max(most, score), 0)
  return best > 0 && found.every(({ score, isTested }) => score < best || isTested)
}
