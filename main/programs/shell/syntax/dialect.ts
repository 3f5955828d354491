import { forEachChild, type ParsedScript, type ParseError, type SyntaxNode } from 'unbash'
import type { ShellFlavour } from '../state.ts'

/**
 * The parser reads bash. dash and ash reject some of that syntax, and read some of it differently: `[[` is a command
 * name, and `a &>b` is `a & >b`. A backslash or a space in the right place makes the parser read it their way.
 */
export interface Differences {
  readonly insertions: { readonly pos: number; readonly text: string }[]
  readonly errors: ParseError[]
}

export function differencesFromBash(script: ParsedScript, text: string, flavour: ShellFlavour): Differences {
  const found: Differences = { insertions: [], errors: [] }
  const dash = flavour === 'dash'
  const insert = (pos: number, inserted = '\\'): void => void found.insertions.push({ pos, text: inserted })
  const reject = (pos: number, message: string): void => void found.errors.push({ pos, message })
  const unexpected = (pos: number, token: string): void => reject(pos, `unexpected token '${token}'`)
  const visit = (node: SyntaxNode): void => {
    switch (node.type) {
      // Substitutions are parsed again when they run.
      case 'CommandExpansion':
      case 'ArithmeticExpansion':
      case 'HereDoc':
        if (node.type === 'ArithmeticExpansion' && node.text.startsWith('$[')) insert(node.pos)
        return
      case 'ProcessSubstitution':
        return dash ? unexpected(node.pos, '(') : undefined
      case 'TestCommand':
        return dash ? insert(node.pos) : undefined
      case 'ParameterExpansion':
        return
      case 'Select':
      case 'Coproc':
      case 'Time':
        return insert(node.pos)
      case 'ArithmeticCommand':
        return insert(node.pos + 1, ' ')
      case 'ArithmeticFor':
        return reject(node.pos, 'bad for loop variable')
      case 'ExtendedGlob':
        return isNegation(text, node.pos) ? insert(node.pos + 1, ' ') : unexpected(node.pos, '(')
      case 'ArrayValue':
        return unexpected(node.pos, '(')
      case 'HereString':
        return reject(node.pos, 'unexpected redirection')
      case 'AnsiCQuoted':
      case 'LocaleString':
        if (dash || node.type === 'LocaleString') insert(node.pos)
        return
      case 'FileDescriptorVariable':
        return insert(node.end, ' ')
      case 'FileDescriptor':
        return dash && node.end - node.pos > 1 ? insert(node.end, ' ') : undefined
      case 'Assignment':
        if (node.value.type === 'Word' && (node.append || node.index)) insert(node.pos)
        break
      case 'Function':
        if (node.name.pos > node.pos && dash) return insert(node.pos)
        if (node.name.pos === node.pos && !/^[A-Za-z_]\w*$/.test(node.name.text)) reject(node.pos, 'bad function name')
        break
      case 'Redirect':
        if (dash && node.operator.startsWith('&')) insert(node.pos + 1, ' ')
        break
      case 'Pipeline':
        if (node.operators.includes('|&')) unexpected(node.commands[node.operators.indexOf('|&')]!.end, '&')
        break
      case 'CaseItem':
        if (node.terminator?.endsWith('&')) unexpected(node.end, node.terminator === ';&' ? ';' : '&')
        break
      default:
        break
    }
    forEachChild(node, visit)
  }
  visit(script)
  return found
}

/** Without extglob, `!(…)` at the start of a command or condition is `! (…)`. */
export function isNegation(text: string, pos: number): boolean {
  return (
    text[pos] === '!' &&
    /(?:^|[;&|({\n]|\[\[|if|while|until|then|else|do)\s*$/.test(text.slice(Math.max(0, pos - 40), pos))
  )
}

/** The position of a pattern such as `@(a|b)`, which bash reads only with `extglob`, or inside `[[ ]]` and `${ }`. */
export function extendedGlobIn(node: SyntaxNode): number | undefined {
  if (node.type === 'ExtendedGlob') return node.pos
  if (node.type === 'TestUnary')
    return node.operand.pos === node.pos && node.operand.text.startsWith('!(') ? node.pos : undefined
  if (/^(?:TestBinary|HereDoc|ProcessSubstitution|\w+Expansion)$/.test(node.type)) return undefined
  let pos: number | undefined
  forEachChild(node, (child) => void (pos ??= extendedGlobIn(child)))
  return pos
}
