/** Parts of a line that the node's shell acted on, though they were meant for a container or a manifest. */
import type { Redirect } from 'unbash'
import { useOf, withWords } from '../../../api/machinery/flags/reading.ts'
import type { LineReport } from '../../../node-commands/host/line-reports.ts'
import { programOf } from '../../../node/runtime/processes/user-commands.ts'
import { prose } from '../../../text/marked-text.ts'
import { code, listOf, syntax, type Advice } from '../base/advice.ts'
import type { Scene } from '../base/scene.ts'
import { hasFlag, kubectlRun, type KubectlRun } from '../kubectl/run.ts'
import { quoted, type TypedCommand } from '../base/typed-line.ts'
import { flagsBehindDashes } from './container-command.ts'
import { firstOf } from '../base/first-of.ts'

export interface TypedLine {
  readonly line: LineReport
  readonly commands: readonly TypedCommand[]
  /** The command that became the run. */
  readonly typed: TypedCommand
}

const outputOf = ({ node }: TypedCommand): Redirect | undefined =>
  node.redirects.findLast(
    (each): each is Redirect => each.type === 'Redirect' && /^>>?$/.test(each.operator) && !each.descriptor,
  )

/** Finds a redirection that was meant for the container. Saving real output on the node is fine, and is skipped. */
function redirectedOnNode(run: KubectlRun, { line, typed }: TypedLine): Advice | undefined {
  const redirect = run.verb === 'exec' ? outputOf(typed) : undefined
  const target = redirect?.target?.value
  const words = run.argv.slice(run.end + 1)
  if (!redirect || !target || /^\/dev\/|[$~]/.test(target) || line.text.includes(target, redirect.end)) return undefined
  const isCopy = words[0] === 'cat' && /^\/(?!root\/|home\/|opt\/)/.test(target)
  if (!isCopy && !/^(?:echo|printf)$/.test(words[0] ?? '')) return undefined
  const script = `${words.map(quoted).join(' ')} ${redirect.operator} ${quoted(target)}`
  const text = prose`${code(target)} was written on ${code(run.machine)}, because the shell there handled the ${code(redirect.operator)}. To write a file in the container, put the whole command in ${code('sh -c')} with quotes`
  return { ...syntax(text, [...run.argv.slice(0, run.end + 1), 'sh', '-c', script]), holdsRedirects: true }
}

/** Finds a second command that ran on the node, as in `kubectl exec box -- mkdir /data && touch /data/x`. */
function continuedOnNode(run: KubectlRun, { line, typed, commands }: TypedLine): Advice | undefined {
  const next = commands[commands.indexOf(typed) + 1]
  const joint = next && /^ *(&&|;) *$/.exec(line.text.slice(typed.node.end, next.node.pos))?.[1]
  const [program = ''] = next?.words.map(({ value }) => value) ?? []
  if (run.verb !== 'exec' || !next || !joint) return undefined
  const words = run.argv.slice(run.end + 1)
  const hasFailed = line.runs.some(({ argv, exitCode, client }) => argv[0] === program && exitCode !== 0 && !client)
  const isRelated =
    words[0] === program ||
    words.some((word) => word.startsWith('/') && next.words.some(({ value }) => value.startsWith(word)))
  const isBareShell = next.words.length === 1 && /^(?:\/bin\/)?(?:ba)?sh$/.test(program)
  if (!isBareShell && !(hasFailed && isRelated)) return undefined
  return syntax(
    prose`${code(program)} ran on ${code(run.machine)}, because the shell there ends the kubectl command at ${code(joint)}. To run both commands in the container, put them in one ${code('sh -c')} with quotes`,
  )
}

const variable = /(?<!\\)\$(?:\{(\w+)\}|([A-Za-z_]\w*|\d))/g

/** Checks whether the line itself gives the variable a value. */
const isOwn = ({ line, commands }: TypedLine, name: string): boolean =>
  commands.some(
    ({ words }) =>
      /^(?:read|export|local)$/.test(words[0]?.value ?? '') && words.some(({ value }) => value.split('=')[0] === name),
  ) || new RegExp(`(?:^|[;&\\n] *)${name}=`).test(line.text)

function inValueAdvice({ machine }: KubectlRun, value: string): Advice {
  const replaced = value.includes('$$') ? prose`${code('$$')} with its process ID` : prose`${code('$…')} with nothing`
  return syntax(
    prose`The shell on ${code(machine)} replaced ${replaced}. Put a value that contains ${code('$')} in single quotes`,
  )
}

/** Finds a variable that the node's shell replaced with nothing, or with the node's own value. */
function expandedOnNode(run: KubectlRun, typedLine: TypedLine): Advice | undefined {
  const { argv, end, typedWords } = run
  const dashes = typedWords.findIndex(({ text }) => text === '--')
  return firstOf(typedWords.entries(), ([index, { text, value }]) => {
    const isInContainer = dashes >= 0 && index > dashes
    if (/'|\$\(|`|\\/.test(text) || (!isInContainer && !/\w=.*\w\$/.test(value))) return undefined
    const names = [...value.matchAll(variable)].map(([, braced, bare]) => braced ?? bare ?? '')
    const emptied = value.replace(variable, '')
    const isEmptied =
      names.length > 0 && (argv.includes(emptied) || (emptied === '' && argv.length < typedWords.length))
    const isEchoed = isInContainer && typedWords.slice(dashes).some((word) => /^echo\b/.test(word.value))
    const echoed = isEchoed ? names.find((each) => /^(?:HOSTNAME|PATH|HOME|PWD)$/.test(each)) : undefined
    const name = isEmptied ? names[0] : echoed
    const isPid = !isInContainer && value.includes('$$')
    if (!isPid && (name === undefined || isOwn(typedLine, name))) return undefined
    if (!isInContainer) return inValueAdvice(run, value)
    const problem = prose`The shell on ${code(run.machine)} replaced ${code(`$${name}`)} with ${isEmptied ? 'nothing' : 'its own value'}`
    const words = typedWords.slice(dashes + 1)
    const script =
      words[1]?.value === '-c'
        ? words.map((word) => word.value)
        : ['sh', '-c', words.map((word) => word.text).join(' ')]
    const remedy = prose`To get the container's value, put the command in ${code('sh -c')} with single quotes`
    return syntax(
      prose`${problem}. ${remedy}`,
      run.verb === 'exec' ? [...argv.slice(0, end + 1), ...script] : undefined,
    )
  })
}

/** Finds a variable that was empty, in a command that failed or in a value that was stored. */
export function emptyVariable({ typedWords, argv, exitCode, writes }: Scene): Advice | undefined {
  const end = typedWords.findIndex(({ text }) => text === '--')
  const own = end < 0 ? typedWords : typedWords.slice(0, end)
  const names = own.slice(1).flatMap(({ text, value }) => {
    const emptied = value.replace(variable, '')
    if (emptied === value || /'|\$\(|`|\\|\w=.*\w\$/.test(text)) return []
    // A variable for optional flags may well be empty.
    const isMissed =
      emptied === ''
        ? text.startsWith('"') || exitCode !== 0
        : exitCode !== 0 || (writes.length > 0 && emptied.endsWith('='))
    const isGone =
      emptied === '' && argv.length < typedWords.length && own.filter((word) => word.text.includes('$')).length === 1
    return isMissed && (argv.includes(emptied) || isGone) ? (value.match(variable) ?? []) : []
  })
  if (names.length === 0) return undefined
  return syntax(
    new Set(names).size > 1
      ? prose`${listOf(names)} are empty in this shell, so the command got nothing in their place. Set the variables first`
      : prose`${listOf(names)} is empty in this shell, so the command got nothing in its place. Set the variable first`,
  )
}

/** Finds a manifest's own `$name` that the shell has expanded, because the here-document's delimiter has no quotes. */
function expandedInManifest(run: KubectlRun, typedLine: TypedLine): Advice | undefined {
  const input = run.client?.input && new Set(new TextDecoder().decode(run.client.input).split('\n'))
  const documents = input
    ? typedLine.commands.flatMap(({ node }) => node.redirects.filter((each) => each.type === 'HereDoc'))
    : []
  return firstOf(documents, ({ delimiter, body }) => {
    const lines = delimiter && !delimiter.quoted ? body.text.split('\n') : []
    const line = lines.find(
      (each) =>
        each.match(variable) &&
        !input?.has(each) &&
        input?.has(each.replace(variable, '')) &&
        each.replace(variable, '').trim() !== '',
    )
    const name = line?.match(variable)?.[0]
    if (!name || isOwn(typedLine, name.replace(/\W/g, ''))) return undefined
    return syntax(
      prose`The shell replaced ${code(name)} in the manifest with nothing. To keep it, put the delimiter in quotes, as in ${code(`<<'${delimiter?.value}'`)}`,
    )
  })
}

/** Finds a command that wrote a message or a table where a manifest was wanted. */
function missingFormat(run: KubectlRun, { typed, commands }: TypedLine): Advice | undefined {
  const target = outputOf(typed)?.target?.value
  const pipeline = typed.ancestors.findLast(({ type }) => type === 'Pipeline')
  const next = commands[commands.indexOf(typed) + 1]
  const isPiped =
    pipeline &&
    next?.ancestors.includes(pipeline) &&
    /^k\w* (?:apply|create|replace)\b.* -f ?-(?: |$)/.test(next.words.map(({ value }) => value).join(' '))
  const format = /\.json$/.test(target ?? '') ? 'json' : 'yaml'
  if (
    (!isPiped && !/\.(?:ya?ml|json)$/.test(target ?? '')) ||
    !hasFlag(run, 'output') ||
    !/^(?:get|run|create|expose|autoscale)$/.test(run.verb)
  )
    return undefined
  if (useOf(run, 'raw') || useOf(run, 'template') || useOf(run, 'help') || run.name === 'kubectl create token')
    return undefined
  const [stored] = run.writes
  if (stored && !isPiped)
    return syntax(
      prose`The ${stored.resource.kind} was also created in the cluster. To write only its manifest, use ${code(`--dry-run=client -o ${format}`)}`,
    )
  if (useOf(run, 'output')) return undefined
  const text = prose`${target ? code(target) : 'The next command'} received kubectl's ${run.verb === 'get' ? 'table' : 'message'}, not a manifest. Add ${code(`-o ${format}`)}`
  return syntax(text, stored ? undefined : withWords(run, '-o', format))
}

export function shellMistake(scene: Scene, typedLine: TypedLine): Advice | undefined {
  if (programOf(scene.argv) !== 'kubectl') return undefined
  const run = kubectlRun(scene)
  // A flag behind `--` explains a missing format better.
  const rules = [
    expandedOnNode,
    emptyVariable,
    redirectedOnNode,
    continuedOnNode,
    expandedInManifest,
    ...(flagsBehindDashes(run) ? [] : [missingFormat]),
  ]
  return firstOf(rules, (rule) => rule(run, typedLine))
}
