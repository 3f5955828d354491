import packages from './lib/packages.py?raw'
import { flagValue } from '../../servers/sample-apps.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'

/** The directory that pip installs packages into. */
export const sitePackages = '/usr/local/lib/python3.13/site-packages'
const version = '25.2'
const installMs = 1200

/**
 * The installable packages, by lowercase name. Each is a small reimplementation of the real package's most used
 * features.
 */
const known: ReadonlyMap<string, { readonly version: string; readonly source: string }> = new Map(
  [...packages.matchAll(/^### (\S+) (\S+)\n([\s\S]*?)(?=^### |$(?![\s\S]))/gm)].map(
    (match) => [match[1]!, { version: match[2]!, source: match[3]! }] as const,
  ),
)

/** pip, which can install only flask, requests and redis. */
export const pip: Program = async (context) => {
  const [command = '', ...words] = context.argv.slice(1)
  if (command === '--version' || command === '-V') {
    await context.stdout.write(`pip ${version} from ${sitePackages}/pip (python 3.13)\n`)
    return 0
  }
  if (command === 'list' || command === 'freeze') {
    const rows = installed(context)
    await context.stdout.write(
      command === 'freeze'
        ? rows.map(([name, at]) => `${name}==${at}\n`).join('')
        : `Package Version\n------- -------\n${[...rows, ['pip', version] as const].map(([name, at]) => `${name.padEnd(7)} ${at}\n`).join('')}`,
    )
    return 0
  }
  if (command !== 'install') {
    await context.stderr.write(`ERROR: unknown command "${command}"\n`)
    return 1
  }
  return install(context, words)
}

/**
 * The source of the built-in replacement for a package, if that package is installed. All Python versions'
 * site-packages are checked, because a pulled image has the real package under its own version.
 */
export function installedSubset({ files }: ProcessContext, name: string): string | undefined {
  const lib = '/usr/local/lib'
  if (!known.has(name) || files.find(lib)?.kind !== 'directory') return undefined
  const present = files.list(lib).some((python) => files.exists(`${lib}/${python}/site-packages/${name}/__init__.py`))
  return present ? known.get(name)?.source : undefined
}

function installed({ files }: ProcessContext): (readonly [string, string])[] {
  return [...known]
    .filter(([name]) => files.exists(`${sitePackages}/${name}`))
    .map(([name, about]) => [name, about.version] as const)
}

async function install(context: ProcessContext, words: readonly string[]): Promise<number> {
  const list = flagValue(words, 'r') ?? flagValue(words, 'requirement')
  const quiet = words.some((word) => /^(?:-q+|--quiet)$/.test(word))
  const wanted = words.filter(
    (word, index) =>
      !word.startsWith('-') &&
      !/^(?:-r|--requirement|-i|--index-url|-t|--target|--timeout)$/.test(words[index - 1] ?? ''),
  )
  if (list !== undefined) {
    if (!context.files.exists(context.path(list))) {
      await context.stderr.write(
        `ERROR: Could not open requirements file: [Errno 2] No such file or directory: '${list}'\n`,
      )
      return 1
    }
    wanted.push(
      ...context.files
        .readText(context.path(list))
        .split('\n')
        .map((line) => line.replace(/#.*/, '').trim())
        .filter((line) => line !== '' && !line.startsWith('-')),
    )
  }
  const print = (text: string): Promise<void> => (quiet ? Promise.resolve() : context.stdout.write(text))
  const done: string[] = []
  for (const requirement of wanted) {
    const name = /^[\w.-]+/.exec(requirement)?.[0].toLowerCase() ?? ''
    const found = known.get(name)
    if (!found) {
      await context.stderr.write(
        `ERROR: Could not find a version that satisfies the requirement ${requirement} (from versions: none)\nERROR: No matching distribution found for ${requirement}\n`,
      )
      return 1
    }
    if (context.files.exists(`${sitePackages}/${name}`)) {
      await print(`Requirement already satisfied: ${requirement} in ${sitePackages} (${found.version})\n`)
      continue
    }
    await print(`Collecting ${requirement}\n  Downloading ${name}-${found.version}-py3-none-any.whl\n`)
    await context.sleep(installMs)
    context.files.makeDirectory(`${sitePackages}/${name}`, { parents: true })
    context.files.write(`${sitePackages}/${name}/__init__.py`, found.source)
    done.push(name)
  }
  if (done.length > 0)
    await print(
      `Installing collected packages: ${done.join(', ')}\nSuccessfully installed ${done.map((name) => `${name}-${known.get(name)!.version}`).join(' ')}\n`,
    )
  return 0
}
