import type { FlagDeclaration } from '../../../api/machinery/flags/flag.ts'
import { FlagError, parseFlags } from '../../../api/machinery/flags/parse.ts'
import { YqError, yqLimit } from './node.ts'
import { operatorNames } from './operators.ts'

export const version = 'yq (https://github.com/mikefarah/yq/) version v4.53.2'

/** Each flag's short name, long name, value placeholder (if it takes a value) and help text. */
const flags: readonly (readonly [string, string, string, string])[] = [
  ['C', 'colors', '', 'color the output even if it is not a terminal'],
  ['e', 'exit-status', '', 'exit with 1 unless some result is neither null nor false'],
  ['', 'expression', 'EXPR', 'the expression, for when it could be mistaken for a file name'],
  ['', 'from-file', 'FILE', 'read the expression from a file'],
  ['h', 'help', '', 'show this help'],
  ['I', 'indent', 'N', 'spaces per level (default 2)'],
  ['i', 'inplace', '', 'write the result to the first file'],
  ['p', 'input-format', 'FORMAT', 'yaml or json (default: by file extension, else yaml)'],
  ['M', 'no-colors', '', 'never color the output'],
  ['N', 'no-doc', '', 'leave out the --- between documents'],
  ['0', 'nul-output', '', 'end each result with NUL'],
  ['n', 'null-input', '', 'read no input'],
  ['o', 'output-format', 'FORMAT', 'yaml, json, props, csv or tsv (default: as the input)'],
  ['P', 'prettyPrint', '', 'use block style and drop needless quotes'],
  ['s', 'split-exp', 'EXPR', 'write each result to the file that EXPR names; $index counts them'],
  ['r', 'unwrapScalar', '', 'print strings without quotes (default for yaml)'],
  ['V', 'version', '', 'show the version'],
  ['c', 'yaml-compact-seq-indent', '', 'do not indent lists below their key'],
]

export function helpText(): string {
  const rows = flags.map(
    ([short, long, value, help]) => `  ${short ? `-${short},` : '   '} ${`--${long} ${value}`.padEnd(26)} ${help}`,
  )
  return `yq reads and edits YAML and JSON, and keeps comments and quoting.

Usage:
  yq [eval] [flags] [EXPRESSION] [FILE...]     run on each document in turn
  yq eval-all [flags] [EXPRESSION] [FILE...]   run once on all documents

Examples:
  kubectl get pods -o yaml | yq '.items[].metadata.name'
  yq -i '.spec.replicas = 3' deployment.yaml
  yq 'select(.kind == "Service")' all.yaml

Flags:
${rows.join('\n')}

Operators:
  .a.b .[0] .[] .[1:3] .. ... | , = |= += -= *= + - * / % // == != < <= > >=
${`and or as ref ireduce ${operatorNames.join(' ')} `.replace(/(.{1,76}) /g, '  $1\n')}`
}

/** The real yq's flags that are not simulated. */
const otherFlags = `--csv-auto-parse --csv-separator --debug-node-info -f --front-matter --header-preprocess -j --tojson
  --lua-globals --lua-prefix --lua-suffix --lua-unquoted --properties-array-brackets --properties-separator
  --security-disable-env-ops --security-disable-file-ops --security-enable-system-operator --shell-key-separator
  --split-exp-file --string-interpolation --tsv-auto-parse -v --verbose --xml-attribute-prefix --xml-content-name
  --xml-directive-name --xml-keep-namespace --xml-proc-inst-prefix --xml-raw-token --xml-skip-directives
  --xml-skip-proc-inst --xml-strict-mode --yaml-fix-merge-anchor-to-spec`

const declared = flags.map(([short, name, value]): FlagDeclaration => ({
  name,
  short,
  type: value ? 'string' : 'bool',
}))

/** Parses the command line into flags, keyed by long name, and operands. */
export function readCommandLine(words: readonly string[]): { given: Map<string, string>; operands: string[] } {
  try {
    const { values, args } = parseFlags(declared, words)
    return { given: new Map(values.typed.map(({ flag, value }) => [flag.name, value])), operands: [...args] }
  } catch (error) {
    if (!(error instanceof FlagError)) throw error
    if (otherFlags.split(/\s+/).includes(error.unknownFlag ?? '')) throw yqLimit(error.unknownFlag!, 'see yq --help')
    throw new YqError(error.message)
  }
}

const formatNames: Readonly<Record<string, string>> = {
  y: 'yaml',
  yml: 'yaml',
  j: 'json',
  p: 'props',
  properties: 'props',
  c: 'csv',
  t: 'tsv',
}

/** The format given by the flag, or else inferred from the file extension. */
export function formatOf(flag: string | undefined, path: string, supported: readonly string[]): string {
  const isAuto = flag === undefined || flag === 'auto' || flag === 'a'
  const name = isAuto
    ? (/\.(json|properties|csv|tsv|xml|toml|ini|lua|hcl|tf)$/i.exec(path)?.[1]?.toLowerCase() ?? 'yaml')
    : flag
  const format = Object.hasOwn(formatNames, name) ? formatNames[name]! : name
  if (supported.includes(format)) return format
  if (/^(props|csv|tsv|xml|x|base64|base64url|uri|toml|shell|sh?|lua|l|ini|i|hcl|h|tf|kyaml|ky)$/.test(format))
    throw yqLimit(`with the format ${name}`, `use ${supported.join(', ')}`)
  throw new YqError(`unknown format '${name}' please use [${supported.join('|')}]`)
}
