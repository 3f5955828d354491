import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { readOptions } from '../../programs/lib/options.ts'
import { refusal } from '../../programs/lib/option-scan.ts'
import type { OptionTable } from '../../programs/lib/option-table.ts'

export interface CloneOptions {
  readonly url: string
  readonly directory: string | undefined
  readonly branch: string | undefined
  readonly quiet: boolean
  /** Only the files at the top of the repository are checked out. */
  readonly sparse: boolean
  readonly submodules: boolean
}

export const usage = 'usage: git clone [-q] [--branch NAME] [--depth N] [--sparse] URL [DIRECTORY]\n'

export const cloneOptions: OptionTable = {
  simulated: `-q,--quiet -b,--branch= --depth= --filter= -j,--jobs= -c,--config= --sparse
    --recurse-submodules[=],--recursive[=] --no-recurse-submodules`,
  // These affect only the history, the remote or the transfer, none of which a lab's clone has.
  noEffect: `-v,--verbose --shallow-since= --shallow-exclude= --single-branch --no-tags --progress --shallow-submodules
    --remote-submodules --also-filter-submodules --no-hardlinks -o,--origin= -4,--ipv4 -6,--ipv6 --reject-shallow
    --dissociate`,
  notSimulated: `-n,--no-checkout --bare --mirror --template= --reference= --reference-if-able= --separate-git-dir=
    --bundle-uri= --server-option= -l,--local -s,--shared -u,--upload-pack=`,
  help: '-h,--help',
  negatable: true,
  exitCode: 129,
  error: (problem, name) =>
    `error: ${problem === 'missing-value' ? 'a value is required by' : 'unknown'} option \`${name.replace(/^--?/, '')}'\n${usage}`,
}

/** Settings that leave the checked-out files as they are. */
const harmlessSetting =
  /^(?:(?:advice|user|protocol|pack|gc)\.|(?:http\.(?:postbuffer|version)|core\.(?:longpaths|compression))(?:=|$)|core\.autocrlf=(?:false|input)$)/i
const filterSpec = /^(?:blob:none$|blob:limit=\d+[kmg]?$|tree:\d+$|object:type=\w|sparse:oid=.|combine:.)/i

/** Reads the arguments of `git clone`. On an error, prints it and returns the exit code. */
export async function readCloneOptions(
  context: ProcessContext,
  words: readonly string[],
): Promise<CloneOptions | number> {
  const fail = async (code: number, text: string): Promise<number> => {
    await context.stderr.write(text)
    return code
  }
  const options = await readOptions(context, cloneOptions, { words, command: 'git clone' })
  const { flags, values, all } = options
  const [url, directory, ...extra] = options.operands
  if (url === undefined) return fail(129, `fatal: You must specify a repository to clone.\n\n${usage}`)
  if (extra.length > 0) return fail(129, `fatal: Too many arguments.\n\n${usage}`)
  const [depth = '1', filter = 'blob:none', jobs = '1'] = ['depth', 'filter', 'j'].map((key) => values.get(key))
  if (!/^-?\d+$/.test(jobs)) return fail(129, "error: option `jobs' expects a numerical value\n")
  if (!(parseInt(depth, 10) > 0)) return fail(128, `fatal: depth ${depth} is not a positive number\n`)
  if (!filterSpec.test(filter)) return fail(128, `fatal: invalid filter-spec '${filter}'\n`)
  const setting = all.get('c')?.find((each) => !harmlessSetting.test(each))
  if (setting !== undefined) throw refusal(context, `clone --config ${setting}`)
  return {
    url,
    directory,
    branch: values.get('b'),
    quiet: flags.has('q'),
    sparse: flags.has('sparse'),
    submodules: flags.has('recurse-submodules') && !flags.has('no-recurse-submodules'),
  }
}
