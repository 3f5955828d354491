/** Reads lock files of versions 1, 2 and 3, and writes version 3. */
import semver from 'semver'
import { notInstalled } from './errors.ts'
import { commandsOf, manifestOf, namePattern, objectOf, targetOf, type Json, type Manifest } from './manifest.ts'
import { ancestryOf, byName, childOf, nameAt, type Edge, type Tree } from './tree.ts'

const locationPattern = new RegExp(`^node_modules/${namePattern}(?:/node_modules/${namePattern})*$`)
const depthMax = 64

/** The locked packages by location, without the project. */
export function lockedPackages(lock: Json): Map<string, Manifest> {
  const entries = lock.packages ? Object.entries(objectOf(lock.packages)) : fromVersion1(lock)
  const packages = new Map<string, Manifest>()
  for (const [location, entry] of entries) {
    // Any other location is the folder of a local dependency, whose link is refused if it is needed.
    if (locationPattern.test(location)) packages.set(location, manifestOf(entry))
  }
  return packages
}

function fromVersion1(lock: Json): [string, Json][] {
  const entries = new Map<string, Json>()
  const add = (parent: string, { dependencies }: Json): void => {
    if (ancestryOf(parent).length > depthMax) throw notInstalled('a lock file this deep', `the limit is ${depthMax}`)
    for (const [name, entry] of Object.entries(objectOf(dependencies))) {
      entries.set(childOf(parent, name), objectOf(entry))
      add(childOf(parent, name), objectOf(entry))
    }
  }
  add('', lock)
  return [...entries].map(([location, { version: locked, resolved, integrity, bundled, requires }]) => {
    const [name, version] = targetOf(nameAt(location), String(locked))
    // Version 1 marks the optional package, and not the dependency on it.
    const isOptional = ([required]: [string, unknown]): boolean =>
      ancestryOf(location)
        .map((each) => entries.get(childOf(each, required)))
        .find(Boolean)?.optional !== undefined
    const optionalDependencies = Object.fromEntries(Object.entries(objectOf(requires)).filter(isOptional))
    const address = semver.valid(version, true) ? resolved : version
    const entry = { name, version, resolved: address, integrity, inBundle: bundled }
    return [location, { ...entry, dependencies: requires, optionalDependencies }]
  })
}

export function lockOf(tree: Tree, name: string): Json {
  const without = (...types: (keyof Edge)[]): Set<string> => tree.reachable((edge) => types.every((it) => !edge[it]))
  const [notDev, notOptional, notPeer] = [without('dev'), without('optional'), without('peer')]
  const required = without('dev', 'optional')
  const entryOf = (location: string): Json => {
    const manifest = tree.packages.get(location)!
    const [dev, optional] = [!notDev.has(location), !notOptional.has(location)]
    const fields = {
      ...manifest,
      name: location !== '' && manifest.name === nameAt(location) ? undefined : manifest.name,
      bin: Object.fromEntries(commandsOf(manifest)),
      scripts: undefined,
      devDependencies: location === '' && manifest.devDependencies,
      dev,
      optional,
      devOptional: !dev && !optional && !required.has(location),
      peer: !notPeer.has(location),
    }
    const isSet = (value: unknown): boolean => !!value && (typeof value !== 'object' || Object.keys(value).length > 0)
    return Object.fromEntries(Object.entries(fields).filter(([, value]) => isSet(value)))
  }
  const packages = Object.fromEntries([...tree.packages.keys()].sort(byName).map((at) => [at, entryOf(at)]))
  return { name, version: tree.packages.get('')!.version, lockfileVersion: 3, requires: true, packages }
}
