/** package.json, and the version specifiers in it. */
import semver from 'semver'
import * as v from 'valibot'
import type { FileSystem } from '../../../node/runtime/files/file-system.ts'
import { absolutePath, baseName } from '../../../node/runtime/files/path.ts'
import { labelled, notInstalled, NpmError } from './errors.ts'

/** Published packages have all sorts of mistakes, so npm ignores a field of the wrong type. */
const lenient = <Schema extends v.GenericSchema>(schema: Schema) =>
  v.optional(v.fallback(v.optional(schema), undefined))
const text = lenient(v.string())
const flag = lenient(v.boolean())
const textsByName = lenient(
  v.pipe(
    v.record(v.string(), v.unknown()),
    v.transform((all) => Object.entries(all).filter((pair): pair is [string, string] => typeof pair[1] === 'string')),
    v.transform((pairs) => Object.fromEntries(pairs)),
  ),
)
const texts = lenient(v.union([v.array(v.string()), v.string()]))

/** What package.json, a registry's version and a lock file's entry have in common, in a lock file's order. */
const manifestSchema = v.object({
  name: text,
  version: text,
  resolved: text,
  integrity: text,
  bundleDependencies: lenient(v.union([v.array(v.string()), v.boolean()])),
  cpu: texts,
  deprecated: text,
  hasInstallScript: flag,
  inBundle: flag,
  libc: texts,
  license: text,
  link: flag,
  os: texts,
  dependencies: textsByName,
  bin: lenient(v.union([v.string(), textsByName])),
  devDependencies: textsByName,
  engines: textsByName,
  optionalDependencies: textsByName,
  peerDependencies: textsByName,
  peerDependenciesMeta: lenient(v.record(v.string(), v.object({ optional: flag }))),
  scripts: textsByName,
})

export type Manifest = v.InferOutput<typeof manifestSchema>
export type Json = Record<string, unknown>

export const objectOf = (value: unknown): Json => (value && typeof value === 'object' ? (value as Json) : {})

export function manifestOf(value: unknown): Manifest {
  const json = objectOf(value)
  return v.parse(manifestSchema, { bundleDependencies: json.bundledDependencies, ...json })
}

/** Throws npm's errors for a missing or malformed file. */
export function readJson(files: FileSystem, path: string): Json {
  const name = baseName(path)
  if (!files.findNeeded(path)) {
    const reason = `Could not read ${name}: Error: ENOENT: no such file or directory, open '${path}'`
    throw new NpmError('ENOENT', `syscall open\npath ${path}\nerrno -2\nenoent ${reason}`, { exitCode: 254 })
  }
  const source = files.readText(path)
  try {
    return objectOf(JSON.parse(source))
  } catch (error) {
    const lines = `Invalid ${name}: ${(error as Error).message}\nNote: ${name} must be actual JSON, not just JavaScript.`
    throw new NpmError('EJSONPARSE', labelled('JSON.parse', lines))
  }
}

/** Keeps the indentation and the line ends of the file that it replaces. */
export function writeJson(files: FileSystem, path: string, value: unknown): void {
  const before = files.exists(path) ? files.readText(path) : ''
  const [, newline = '\n', indent = '  '] = /^\s*\{(\r?\n)([ \t]+)/.exec(before) ?? []
  files.write(path, `${JSON.stringify(value, undefined, indent)}\n`.replaceAll('\n', newline))
}

/** A package's commands, each with its file. Neither can lie outside its folder. */
export function commandsOf({ name = '', bin }: Manifest): [command: string, path: string][] {
  return Object.entries(typeof bin === 'string' ? { [name]: bin } : (bin ?? {}))
    .map(([command, path]): [string, string] => [baseName(command), absolutePath('/', path).slice(1)])
    .filter(([command, path]) => /^[^./]/.test(command) && path !== '')
}

export const namePattern = /(?:@[\w~-][\w.~-]*\/)?[\w~-][\w.~-]*/.source
const wholeName = new RegExp(`^${namePattern}$`)

export function checkName(name: string): void {
  if (!wholeName.test(name)) throw new NpmError('EINVALIDPACKAGENAME', `Invalid package name ${JSON.stringify(name)}`)
}

/** Splits `NAME@SPEC`. The specifier is empty if there is none. */
export function splitSpec(word: string): [name: string, spec: string] {
  const at = word.indexOf('@', 1)
  return at < 0 ? [word, ''] : [word.slice(0, at), word.slice(at + 1)]
}

/** The package and the range or tag that a dependency asks for. `npm:NAME@RANGE` is an alias. */
export const targetOf = (name: string, spec: string): [name: string, range: string] =>
  spec.startsWith('npm:') ? splitSpec(spec.slice(4)) : [name, spec]

export function satisfies({ version = '', name: actual }: Manifest, name: string, spec: string): boolean {
  const [wanted, range] = targetOf(name, spec)
  if (wanted !== name && wanted !== actual) return false
  // What a tag or an address stood for is known only from the lock file.
  const parsed = semver.validRange(range, true)
  return parsed === null || parsed === '*' || semver.satisfies(version, range, true)
}

/** Refuses a specifier or an address that does not name a version in a registry. */
export function requireRegistrySpec(name: string, spec: string): void {
  const advice = 'depend on a published version, or copy its files into your project'
  if (/^(?:workspace|catalog):/.test(spec)) throw notInstalled(`the workspace dependency ${name}`, advice)
  if (/^(?:file:|link:|\.{0,2}\/|~\/|\.{1,2}$)|^[^:]*\.tgz$/.test(spec))
    throw notInstalled(`the local dependency ${name}`, advice)
  if (/^(?:git[+:@]|github:|gitlab:|bitbucket:|gist:|[\w.-]+\/[\w.-]+(?:#|$))|\.git(?:#|$)/.test(spec))
    throw notInstalled(`the git dependency ${name}`, advice)
  if (/^https?:/.test(spec)) throw notInstalled(`the dependency ${name} from a URL`, advice)
}
