import type { AndOr, CompoundList, HereDoc, PipelineNode, Redirection } from 'unbash'
import type { ShellFunction, ShellState } from '../state.ts'

/** A function's definition in bash's layout, as `declare -f` and `type` print it. */
export function functionText(name: string, { body, source }: ShellFunction): string {
  return `${name} () \n${new Printer(source.text).body(body, '')}\n`
}

/** The environment variables that pass functions to a child bash. */
export function exportedFunctions({ functions }: ShellState): [name: string, value: string][] {
  return [...functions]
    .filter(([, { exported }]) => exported)
    .map(([name, { body, source }]) => [`BASH_FUNC_${name}%%`, `() ${new Printer(source.text).body(body, '')}`])
}

class Printer {
  readonly #text: string
  /** Here-documents whose bodies follow the current line. */
  readonly #documents: HereDoc[] = []

  constructor(text: string) {
    this.#text = text
  }

  body(node: ShellFunction['body'], indent: string): string {
    const inner = node.type === 'Redirected' ? node.command : node
    const deeper = `${indent}    `
    const text =
      inner.type === 'BraceGroup' || inner.type === 'CompoundList'
        ? this.#block(inner.type === 'BraceGroup' ? inner.body : inner, indent, '')
        : `\n${deeper}${this.#command(inner, deeper)}${this.#endLine('')}${indent}`
    const redirects = node.type === 'Redirected' ? this.#redirections(node.redirects) : ''
    return `{ ${text}}${redirects}${indent === '' && this.#documents.length > 0 ? this.#endLine('') : ''}`
  }

  #endLine(separator: string): string {
    const bodies = this.#documents.splice(0).map(({ operator, body, delimiter }) => {
      return `${operator === '<<-' ? body.text.replace(/^\t+/gm, '') : body.text}${delimiter?.value ?? ''}\n`
    })
    return bodies.length > 0 ? `\n${bodies.join('')}\n` : `${separator}\n`
  }

  #list({ commands }: CompoundList, indent: string): string {
    return commands
      .map(({ command, background }, index) => {
        const text = this.#command(command, indent)
        if (index === commands.length - 1) return background ? `${text} &` : text
        return background ? `${text} & ` : text + this.#endLine(';') + indent
      })
      .join('')
  }

  /** A list on lines of its own, up to the indentation of the word that closes it. */
  #block(list: CompoundList, indent: string, separator = ';'): string {
    const text = this.#list(list, `${indent}    `)
    return `\n${indent}    ${text}${this.#endLine(list.commands.at(-1)?.background ? '' : separator)}${indent}`
  }

  #redirections(redirects: readonly Redirection[]): string {
    return redirects
      .map((each) => {
        const { descriptor, operator } = each
        const given = descriptor ? this.#text.slice(descriptor.pos, descriptor.end) : ''
        if (each.type === 'HereDoc') {
          this.#documents.push(each)
          return ` ${given}${operator}${each.delimiter?.text ?? ''}`
        }
        const target = each.target?.text ?? ''
        if (!operator.endsWith('&')) return ` ${given}${operator} ${target}`
        return ` ${given || (/^[\d-]+$/.test(target) ? (operator === '<&' ? '0' : '1') : '')}${operator}${target}`
      })
      .join('')
  }

  #command(node: PipelineNode | AndOr, indent: string): string {
    switch (node.type) {
      case 'Command': {
        const words = [
          ...node.prefix.filter((each) => each.type === 'Assignment'),
          ...(node.name ? [node.name] : []),
          ...node.args,
        ]
        return (words.map(({ text }) => text).join(' ') + this.#redirections(node.redirects)).trimStart()
      }
      case 'AndOr':
      case 'Pipeline': {
        const prefixes =
          node.type === 'Pipeline' ? node.prefixes.map(({ pos, end }) => `${this.#text.slice(pos, end)} `) : []
        const operator = (index: number): string =>
          index > 0 ? ` ${node.operators[index - 1]!.replace('|&', '2>&1 |')} ` : ''
        return [...prefixes, ...node.commands.map((each, index) => operator(index) + this.#command(each, indent))].join(
          '',
        )
      }
      case 'Redirected':
        return this.#command(node.command, indent) + this.#redirections(node.redirects)
      case 'BraceGroup':
        return `{ ${this.#block(node.body, indent, '')}}`
      case 'Subshell':
        return `( ${this.#list(node.body, indent)} )`
      case 'If': {
        const head = `if ${this.#list(node.clause, indent)}; then${this.#block(node.then, indent)}`
        const [elif, ...others] = node.elif
        if (!elif) return `${head}${node.else ? `else${this.#block(node.else, indent)}` : ''}fi`
        const rest = this.#command({ ...node, clause: elif.clause, then: elif.then, elif: others }, `${indent}    `)
        return `${head}else\n${indent}    ${rest};\n${indent}fi`
      }
      case 'While':
        return `${node.kind} ${this.#list(node.clause, indent)}; do${this.#block(node.body, indent)}done`
      case 'For':
      case 'Select': {
        const words = node.wordlist?.map(({ text }) => text).join(' ') ?? '"$@"'
        return `${node.type.toLowerCase()} ${node.name.text} in ${words};\n${indent}do${this.#block(node.body, indent)}done`
      }
      case 'Case': {
        const deeper = `${indent}    `
        const items = node.items.map(
          ({ pattern, body, terminator = ';;' }) =>
            `\n${deeper}${pattern.map(({ text }) => text).join(' | ')})${this.#block(body, deeper, '')}${terminator}`,
        )
        return `case ${node.word.text} in ${items.join('')}\n${indent}esac`
      }
      case 'Function':
        return `function ${node.name.text} () \n${indent}${this.body(node.body, indent)}`
      default:
        return this.#text.slice(node.pos, node.end)
    }
  }
}
