import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { readOptions } from '../../programs/lib/options.ts'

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

/** Digits and symbols stand for options that have no short form. */
const letters = 'qvb:1:2:3:5o:j:c:467?89n+=@:lsu:'

/** `3`, `5`, `o` and `j` affect only the history, the remote or the transfer, none of which a lab's clone has. */
const long: Readonly<Record<string, string>> = {
  quiet: 'q',
  verbose: 'v',
  branch: 'b',
  depth: '1',
  filter: '2',
  'shallow-since': '3',
  'shallow-exclude': '3',
  'single-branch': '5',
  'no-single-branch': '5',
  tags: '5',
  'no-tags': '5',
  progress: '5',
  'no-progress': '5',
  'shallow-submodules': '5',
  'no-shallow-submodules': '5',
  'remote-submodules': '5',
  'also-filter-submodules': '5',
  'no-hardlinks': '5',
  origin: 'o',
  jobs: 'j',
  config: 'c',
  ipv4: '4',
  ipv6: '6',
  'recurse-submodules': '7',
  recursive: '7',
  'no-recurse-submodules': '8',
  sparse: '9',
  'no-checkout': 'n',
  bare: '+',
  mirror: '=',
  template: '@',
  reference: '@',
  'reference-if-able': '@',
  'separate-git-dir': '@',
  'bundle-uri': '@',
  'server-option': '@',
  local: 'l',
  shared: 's',
  'upload-pack': 'u',
}
const unsimulated = [...'n+=@lsu']

/** Settings that leave the checked-out files as they are. */
const harmlessSetting =
  /^(?:(?:advice|user|protocol|pack|gc)\.|(?:http\.(?:postbuffer|version)|core\.(?:longpaths|compression))(?:=|$)|core\.autocrlf=(?:false|input)$)/i
const filterSpec = /^(?:blob:none$|blob:limit=\d+[kmg]?$|tree:\d+$|object:type=\w|sparse:oid=.|combine:.)/i

/** Reads the arguments of `git clone`. On an error, prints it and returns the exit code. */
export async function readCloneOptions(context: ProcessContext): Promise<CloneOptions | number> {
  const fail = async (code: number, text: string): Promise<number> => {
    await context.stderr.write(text)
    return code
  }
  const options = await readOptions(context, letters, long)
  if (!options) return fail(129, usage)
  const { flags, values, all } = options
  const [, url, directory, ...extra] = options.operands
  if (url === undefined) return fail(129, `fatal: You must specify a repository to clone.\n\n${usage}`)
  if (extra.length > 0) return fail(129, `fatal: Too many arguments.\n\n${usage}`)
  const [depth = '1', filter = 'blob:none', jobs = '1'] = [...'12j'].map((letter) => values.get(letter))
  if (!/^-?\d+$/.test(jobs)) return fail(129, "error: option `jobs' expects a numerical value\n")
  if (!(parseInt(depth, 10) > 0)) return fail(128, `fatal: depth ${depth} is not a positive number\n`)
  if (!filterSpec.test(filter)) return fail(128, `fatal: invalid filter-spec '${filter}'\n`)
  const letter = unsimulated.find((each) => flags.has(each))
  const names = Object.keys(long).filter((name) => long[name] === letter)
  const name = names.find((each) => context.argv.some((word) => word.split('=')[0] === `--${each}`)) ?? names[0]
  const setting = all.get('c')?.find((each) => !harmlessSetting.test(each))
  const refused = name ? `--${name}` : setting === undefined ? undefined : `--config ${setting}`
  if (refused)
    return fail(1, `orrery: "git clone ${refused}" is not simulated; a clone has files, but no .git directory\n`)
  return {
    url,
    directory,
    branch: values.get('b'),
    quiet: flags.has('q'),
    sparse: flags.has('9'),
    submodules: flags.has('7') && !flags.has('8'),
  }
}
