/** Mistakes in the text that `kubectl patch` was given. */
import { DecodeError, parseJson } from '../../../api/machinery/codec/json.ts'
import { parseYaml } from '../../../api/machinery/codec/yaml.ts'
import { useOf, withFlag } from '../../../api/machinery/flags/reading.ts'
import type { RejectedWrite } from '../../../control-plane/apiserver/registry/rejected-write.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { containersOf } from '../../objects/relations/pod-template.ts'
import { code, listOf, only, plain, state, syntax, withoutState, type Advice } from '../base/advice.ts'
import type { DiscoveredResource } from '../base/cluster-state.ts'
import { examine, type Document } from '../manifest/document.ts'
import { misspelling, schemaProblem, unspacedKeys } from '../manifest/fields.ts'
import { withoutRepairs, type SyntaxRepairs } from '../syntax/diagnosis.ts'
import type { KubectlRun } from './run.ts'

/** Offers the command with another value for a flag, if a trial of it works. */
function offering(run: KubectlRun, advice: Advice, flag: 'patch' | 'type', value: string): SyntaxRepairs {
  return { repairs: [[{ ...advice, argv: withFlag(run, flag, value) }]], otherwise: advice }
}

/** Explains a patch that does not parse. kubectl reads it as JSON if it starts with a brace, and otherwise as YAML. */
function unparsed(run: KubectlRun, text: string): SyntaxRepairs | undefined {
  const isJson = /^\s*\{/.test(text)
  if (isJson && !text.includes('"'))
    return withoutRepairs(
      syntax(
        run.typedWords.some((word) => word.text.includes(`'${text}'`))
          ? prose`A patch that starts with ${code('{')} must be JSON. Put its keys and its strings in double quotes`
          : 'The patch must be JSON, with its keys in double quotes. Put single quotes around the whole patch, so that the shell keeps the double quotes',
      ),
    )
  const open = text.split('{').length - text.split('}').length
  if (open > 0) {
    const lacking = prose`The patch is missing ${open === 1 ? 'a closing brace' : `${open} closing braces`}. Add ${code('}'.repeat(open))} at the end`
    return offering(run, syntax(lacking), 'patch', text + '}'.repeat(open))
  }
  if (isJson) return withoutRepairs(syntax('The patch is not valid JSON. Check its quotes, commas and brackets'))
  const lacksComma = /(?<=\{.*: +[^\s,:{[]+)(?= +([\w./-]+): )/g
  const [, key] = [...text.matchAll(lacksComma)][0] ?? []
  if (key) {
    const advice = syntax(prose`Between braces, YAML needs a comma between two fields. Put one before ${code(key)}`)
    return offering(run, advice, 'patch', text.replace(lacksComma, ','))
  }
  const lines = text.split('\n')
  if (lines.filter((each) => /^\w+:/.test(each)).length > 1 && !/^ +\S/m.test(text))
    return withoutRepairs(
      syntax('No line of the patch is indented. Indent each field by two more spaces than its parent'),
    )
  const line = lines.length > 1 ? lines[examine(run.cluster, lines).errorLine ?? -1]?.trim() : undefined
  return withoutRepairs(
    syntax(
      line
        ? prose`The patch is not valid YAML near ${code(line)}. Check the indentation, colons and commas there`
        : prose`The patch is not valid YAML. On one line, put each nested object in braces, as in ${code('a: {b: 1, c: 2}')}`,
    ),
  )
}

/** Finds a field that both a pod and a container have, beside a container of which the patch gives only the name. */
function besideContainer({ entries }: Document): Advice | undefined {
  const name = entries.find(
    ({ path, parent }) =>
      /\.containers\[\d+\]\.name$/.test(path) && entries.filter((each) => each.parent === parent).length === 1,
  )
  const pod = name?.parent.replace(/\.containers\[\d+\]$/, '')
  const field = entries.find(({ parent, key }) => parent === pod && /^(?:resources|securityContext)$/.test(key))
  if (!name || !field) return undefined
  return syntax(
    prose`In the patch, ${code(field.key)} is beside ${code('containers')}, so it is for the whole pod and not for container ${code(name.node.text)}. Indent it as far as ${code('name')}`,
  )
}

/** Explains a patch that does not parse, is of another type, or does not fit the schema. */
export function wrongPatch(run: KubectlRun, resource: DiscoveredResource): SyntaxRepairs | undefined {
  const text = useOf(run, 'patch')?.value
  const type = useOf(run, 'type')?.value ?? 'strategic'
  if (run.verb !== 'patch' || text === undefined) return undefined
  if (/^[^{[\n]*\\n/.test(text) && !text.includes('\n'))
    return withoutRepairs(
      syntax(
        prose`The shell passes ${code('\\n')} on as two characters, not as a line break. Write the patch as JSON, or on several lines`,
      ),
    )
  let patch: unknown
  try {
    patch = /^\s*\{/.test(text) ? parseJson(text) : parseYaml(text)
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error
    return unparsed(run, text)
  }
  const spacing = 'YAML needs a space after each colon'
  if (typeof patch === 'string' && /:\S/.test(patch))
    return offering(
      run,
      syntax(`${spacing}. Add the spaces to the patch`),
      'patch',
      text.replace(/(?<=(?:^|[{,] *)[\w./-]+):(?=\S)/g, ': '),
    )
  const retyped = (sentence: Prose, to: string): SyntaxRepairs => offering(run, syntax(sentence), 'type', to)
  if (Array.isArray(patch))
    return type === 'json'
      ? undefined
      : retyped(
          prose`This patch is a list of operations, which makes it a JSON patch. Add ${code('--type=json')}`,
          'json',
        )
  if (type === 'json')
    return retyped(
      prose`${code('--type=json')} expects a list of operations, but this is a merge patch. Use ${code('--type=merge')}`,
      'merge',
    )
  if (type === 'strategic' && !resource.builtIn)
    return retyped(prose`Custom resources do not support the default patch type. Add ${code('--type=merge')}`, 'merge')
  const apiVersion = [resource.group, resource.version].filter(Boolean).join('/')
  const document = examine(run.cluster, [JSON.stringify({ apiVersion, kind: resource.kind, ...(patch as object) })])
  const unspaced = unspacedKeys(document).filter(({ key }) => !text.includes(`"${key}"`))
  if (unspaced[0])
    return offering(
      run,
      syntax(prose`In the patch, ${unspaced[0].text}`),
      'patch',
      unspaced.reduce((result, { key }) => result.replace(key, () => key.replace(':', ': ')), text),
    )
  const problem = document.problems.find(({ key }) => !key.startsWith('$'))
  const advice = problem
    ? syntax(prose`In the patch, ${(misspelling(document, problem) ?? schemaProblem(document, problem)).text}`)
    : besideContainer(document)
  return advice && withoutRepairs(advice)
}

/** Explains a patch whose container has a new name and no image, and so was meant to change an existing one. */
export function unknownContainer(
  run: KubectlRun,
  { kind }: DiscoveredResource,
  { object, old }: RejectedWrite,
): SyntaxRepairs | undefined {
  const text = run.verb === 'patch' ? useOf(run, 'patch')?.value : undefined
  const names = containersOf(old).map(({ name }) => name)
  const added = only(containersOf(object).filter(({ name, image }) => name && !image && !names.includes(name)))
  if (!text || !old || !added || names.length === 0) return undefined
  const advice = withoutState(
    state(
      prose`${plain(kind)} ${code(old.metadata.name)} has no container ${code(added.name)}, so the patch would add one. Use the name ${listOf(names, 'or')}`,
    ),
    prose`A patch finds a container by its ${code('name')}, and adds one if no name matches. Use the name of an existing container`,
  )
  const meant = only(names)
  if (!meant) return withoutRepairs(advice)
  return offering(
    run,
    advice,
    'patch',
    text.replace(/(?<=\bname"?: *"?)[\w-]+/g, (name) => (name === added.name ? meant : name)),
  )
}
