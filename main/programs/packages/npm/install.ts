/** `npm ci`, `install`, `uninstall` and `prune`. */
import semver from 'semver'
import { baseName, joinPath } from '../../../node/runtime/files/path.ts'
import type { Config } from './config.ts'
import { manual, notInstalled, NpmError } from './errors.ts'
import { lockedPackages, lockOf } from './lockfile.ts'
import { manifestOf, objectOf, readJson, requireRegistrySpec, splitSpec, writeJson } from './manifest.ts'
import type { Json, Manifest } from './manifest.ts'
import { NodeModules } from './node-modules.ts'
import { Registry } from './registry.ts'
import { Resolver } from './resolve.ts'
import { runInstallScripts } from './scripts.ts'
import { toolRefusal } from './tools.ts'
import { byName, childOf, nameAt, Tree } from './tree.ts'

export type InstallCommand = 'ci' | 'install' | 'uninstall' | 'prune'

const dependencyFields = ['devDependencies', 'optionalDependencies', 'dependencies'] as const
const noLockFile = `
The \`npm ci\` command can only install with an existing package-lock.json or
npm-shrinkwrap.json with lockfileVersion >= 1. Run an install with npm@5 or
later to generate a package-lock.json file, then try again.`
const outOfSync = `
\`npm ci\` can only install packages when your package.json and package-lock.json or npm-shrinkwrap.json are in sync. \
Please update your lock file with \`npm install\` before continuing.\n`

export async function install(config: Config, command: InstallCommand, words: readonly string[]): Promise<void> {
  const { context, prefix, isGlobal } = config
  const { files } = context
  const startedAt = context.clock.now()
  const registry = new Registry(config)
  // `npm install .` installs the project's dependencies.
  const names = command === 'ci' ? [] : words.filter((word) => isGlobal || !/^\.\/?$/.test(word))
  if (isGlobal && (command !== 'install' || names.length === 0))
    throw notInstalled(`npm ${command} --global of a project`, 'leave out --global')
  const projectPath = joinPath(prefix, 'package.json')
  const lockPaths = ['npm-shrinkwrap.json', 'package-lock.json'].map((name) => joinPath(prefix, name))
  const lockPath = lockPaths.find((path) => files.exists(path)) ?? lockPaths[1]!
  const usesLock =
    command === 'ci' || (!isGlobal && config.isOn('package-lock', true) && config.isOn('shrinkwrap', true))
  const lock = usesLock && files.exists(lockPath) ? readJson(files, lockPath) : undefined
  if (command === 'ci' && !lock) throw new NpmError('EUSAGE', noLockFile)
  const project = isGlobal || (names.length > 0 && !files.exists(projectPath)) ? {} : readJson(files, projectPath)
  if (Object.keys(objectOf(project.workspaces)).length > 0)
    throw notInstalled('a project with npm workspaces', 'build each package as a project of its own')

  const packages = lock ? lockedPackages(lock) : new Map<string, Manifest>()
  // npm 5.0 and older did not record what each package requires.
  if (lock && !lock.packages && !lock.requires) await completeOldLock(registry, packages)
  const locked = new Map(packages)
  for (const word of names)
    if (command === 'install') await addDependency(config, registry, project, packages, word)
    else if (command === 'uninstall') for (const field of dependencyFields) delete objectOf(project[field])[word]
  const treeOf = (): Tree => new Tree(packages.set('', manifestOf(project)), project.overrides, config.installsPeers)
  let tree = treeOf()
  const isStale = names.length > 0 || tree.faults().length > 0
  const hasOldPeers = Object.values(objectOf(lock?.dependencies)).some((entry) => objectOf(entry).peer)
  if (lock && !lock.packages && (hasOldPeers || (isStale && command !== 'ci'))) {
    await completeOldLock(registry, packages)
    tree = treeOf()
  }
  if (command === 'ci') await checkLock(config, registry, tree)
  else if (isStale || !lock) await new Resolver(tree, registry, config).resolve()
  if (tree.hasNestedOverrides && (isStale || !lock))
    context.notSimulated('a nested entry of overrides in package.json', 'it is ignored', { manual })
  tree.prune()

  const root = isGlobal ? joinPath(config.get('prefix') ?? '/usr/local', 'lib') : prefix
  const { added, removed } = config.isOn('package-lock-only')
    ? { added: 0, removed: 0 }
    : await new NodeModules(config, tree, registry, root).update(command === 'ci')
  if (command !== 'ci' && !isGlobal && config.isOn('save', true)) {
    for (const field of dependencyFields) if (Object.keys(objectOf(project[field])).length === 0) delete project[field]
    if (names.length > 0) writeJson(files, projectPath, project)
    if (usesLock && (!lock || isStale || packages.size !== locked.size + 1))
      writeJson(files, lockPath, lockOf(tree, manifestOf(project).name ?? baseName(prefix)))
  }
  if (names.length === 0 && command !== 'prune' && !config.isOn('ignore-scripts'))
    await runInstallScripts(config, project)
  const counts = Object.entries({ added, removed })
    .filter(([, count]) => count > 0)
    .map(([verb, count]) => `${verb} ${count} package${count === 1 ? '' : 's'}`)
  const ms = Math.round(context.clock.now() - startedAt)
  await config.print(
    `\n${counts.join(', and ') || 'up to date'} in ${ms < 1_000 ? `${ms}ms` : `${Math.round(ms / 1_000)}s`}`,
  )
}

/** Adds what `npm install WORD` names to the project, and unlocks it. */
async function addDependency(
  config: Config,
  registry: Registry,
  project: Json,
  packages: Map<string, Manifest>,
  word: string,
): Promise<void> {
  requireRegistrySpec(word.replace(/\/\/[^/]*@/, '//'), word)
  const [name, given] = splitSpec(word)
  if (config.isGlobal && name === 'npm')
    return config.context.notSimulated('another version of npm', `npm ${config.npmVersion} stays in place`, { manual })
  const refusal = config.isGlobal && /^(?:yarn|pnpm|bun|corepack)$/.test(name) && toolRefusal(name)
  if (refusal) throw refusal
  const current = dependencyFields.find((each) => Object.hasOwn(objectOf(project[each]), name))
  const spec = given || (current ? String(objectOf(project[current])[name]) : '')
  const picked = await registry.pick(name, spec)
  const range = (config.isOn('save-exact') ? '' : (config.get('save-prefix') ?? '^')) + picked.version!
  // A range that is narrower than the usual one is saved as it was given.
  const isNarrow = !semver.valid(spec, true) && semver.validRange(spec, true) && !semver.subset(range, spec, true)
  const saved = picked.name === name ? (isNarrow ? spec : range) : `npm:${picked.name}@${range}`
  const chosen = dependencyFields[['save-dev', 'save-optional', 'save-prod'].findIndex((flag) => config.isOn(flag))]
  const field = chosen ?? current ?? 'dependencies'
  if (current) delete objectOf(project[current])[name]
  const specs = Object.entries({ ...objectOf(project[field]), [name]: saved })
  project[field] = Object.fromEntries(specs.sort(([a], [b]) => byName(a, b)))
  packages.set(childOf('', name), picked)
}

/** Adds what a lock file of version 1 lacks, such as peer dependencies and platforms. */
async function completeOldLock(registry: Registry, packages: Map<string, Manifest>): Promise<void> {
  const published = [...packages].filter(
    ([at, { version = '', inBundle }]) => at && !inBundle && semver.valid(version, true),
  )
  const complete = async ([at, { name = nameAt(at), version, integrity }]: [string, Manifest]): Promise<void> => {
    const manifest = await registry.pick(name, version!)
    packages.set(at, { ...manifest, integrity: integrity ?? manifest.integrity })
  }
  await Promise.all(published.map(complete))
}

/** Throws npm's error if the lock file does not fit package.json. */
async function checkLock(config: Config, registry: Registry, tree: Tree): Promise<void> {
  const locked = new Map(tree.packages)
  const faults = tree.faults()
  if (faults.length === 0) return
  // npm names the versions that it would install. Without downloads, the ranges stand in for them.
  let wanted = faults.map(({ from, name, spec }) => [tree.find(from, name) ?? childOf('', name), spec])
  try {
    await new Resolver(tree, registry, config).resolve()
    wanted = [...tree.packages].map(([location, { version = '' }]) => [location, version])
  } catch (error) {
    if (error instanceof NpmError && error.code === 'ERESOLVE') throw error
  }
  const lines = wanted.flatMap(([location = '', version]) => {
    const [name, old] = [nameAt(location), locked.get(location)]
    if (!old) return `Missing: ${name}@${version} from lock file`
    const isSame = location === '' || old.version === version
    return isSame ? [] : `Invalid: lock file's ${name}@${old.version} does not satisfy ${name}@${version}`
  })
  if (lines.length > 0) throw new NpmError('EUSAGE', [outOfSync, ...lines].join('\n'))
}
