import { parse } from 'unbash'
import type { AndOr, Command, SyntaxNode } from 'unbash'

/** The helpers of lesson.sh and exam.sh that say what they found and what they expected, after `show_expected`. */
const wordedHelpers = new Set(
  `absent allowed backs conforms equals field file_holds forbidden found intact json_conforms mounted_claim only_rights
  probes_server ready responds rolled_out same_text serves succeeds times_out unchanged while_drained yields
  yields_match kubelet_files_exist
  certificate_only_for forbidden_elsewhere is_applied no_connection no_other_hosts no_other_names not_resolved
  not_served not_served_over_http only_accounts only_ports others_forbidden probe_passes served_certificate
  allows_traffic only_traffic probe_tests`.split(/\s+/),
)
const neverFailing = new Set([':', 'true', 'echo', 'printf', 'local', 'declare', 'sleep', 'shift', 'continue', 'break'])

interface Condition {
  readonly source: string
  readonly isWorded: boolean
}

/** A verify script's conditions that can fail a line without a sentence, or that share a sentence with another. */
export function faultyConditions(script: string): string[] {
  const { commands, errors } = parse(script)
  if (errors?.length) return errors.map(({ message }) => `syntax error: ${message}`)
  const functions = new Map<string, SyntaxNode>()
  const faults = new Set<string>()
  /** The conditions after which the function that is being read returns early. */
  let returned: Condition[] = []
  const sourceOf = ({ pos, end }: SyntaxNode): string => script.slice(pos, end).replace(/\s+/g, ' ')
  const silent = (node: SyntaxNode): Condition[] => [{ source: sourceOf(node), isWorded: false }]

  const underOneSentence = (conditions: readonly Condition[], node: SyntaxNode): Condition[] => {
    if (conditions.length > 1) faults.add(`one sentence for ${conditions.length} conditions: ${sourceOf(node)}`)
    return [{ source: sourceOf(node), isWorded: true }]
  }

  const ofCall = ([name = '', ...args]: readonly string[], node: Command): Condition[] => {
    const body = functions.get(name)
    if (body) {
      const outer = returned
      const inner: Condition[] = (returned = [])
      const last = conditionsOf(body)
      returned = outer
      return [...inner, ...last]
    }
    if (name === 'saying') return underOneSentence(ofCall(args.slice(1), node), node)
    if (wordedHelpers.has(name) || (name === 'prints' && args[1] === 'responds'))
      return [{ source: sourceOf(node), isWorded: true }]
    return neverFailing.has(name) ? [] : silent(node)
  }

  const ofCommand = (node: Command): Condition[] => {
    const words = wordsOf(node)
    if (words[0] === 'return') {
      if (words[1] !== '0') returned.push(...silent(node))
      return []
    }
    if (words.length > 0) return ofCall(words, node)
    // An assignment fails as its command substitution does.
    const parts = node.prefix.flatMap((item) =>
      item.type === 'Assignment' && item.value.type === 'Word' ? (item.value.parts ?? []) : [],
    )
    const last = parts.findLast((part) => part.type === 'CommandExpansion')
    return last?.script ? conditionsOf(last.script) : []
  }

  const ofAndOr = (node: AndOr): Condition[] =>
    node.commands.reduce<Condition[]>((before, command, index) => {
      if (node.operators[index - 1] !== '||') return [...before, ...conditionsOf(command)]
      const [name, code] = command.type === 'Command' ? wordsOf(command) : []
      if (name === 'found') return underOneSentence(before, node)
      if (name !== 'return') return conditionsOf(command)
      if (code !== '0') returned.push(...before)
      return []
    }, [])

  /** Those whose failure makes the node fail. */
  const conditionsOf = (node: SyntaxNode): Condition[] => {
    switch (node.type) {
      case 'Command':
        return ofCommand(node)
      case 'AndOr':
        return ofAndOr(node)
      case 'Statement':
      case 'Redirected':
        return conditionsOf(node.command)
      case 'Script':
      case 'CompoundList':
        return node.commands.map(conditionsOf).at(-1) ?? []
      case 'Pipeline':
        return node.prefixes.length > 0 ? silent(node) : conditionsOf(node.commands.at(-1)!)
      case 'If':
        return [node.then, ...node.elif.map(({ then }) => then), ...(node.else ? [node.else] : [])].flatMap(
          conditionsOf,
        )
      case 'Case':
        return node.items.flatMap(conditionsOf)
      case 'BraceGroup':
      case 'Subshell':
      case 'For':
      case 'ArithmeticFor':
      case 'While':
      case 'CaseItem':
        return conditionsOf(node.body)
      default:
        return silent(node)
    }
  }

  let lineCount = 0
  for (const { command } of commands) {
    if (command.type === 'Function') functions.set(command.name.value, command.body)
    if (command.type !== 'Command') continue
    const [name, , ...call] = wordsOf(command)
    if (name !== 'check' && name !== 'guard') continue
    lineCount++
    for (const { source, isWorded } of ofCall(call, command)) if (!isWorded) faults.add(`no sentence: ${source}`)
  }
  if (lineCount !== script.match(/(?:^|[;&|({]|\b(?:do|then|else))\s*(?:check|guard) +['"]/gm)?.length)
    faults.add('a check or guard is not a line of its own')
  if (!/^show_expected$/m.test(script)) faults.add('show_expected is not called')
  return [...faults]
}

function wordsOf({ name, args }: Command): string[] {
  return name ? [name.value, ...args.map((arg) => (arg.type === 'Word' ? arg.value : arg.text))] : []
}
