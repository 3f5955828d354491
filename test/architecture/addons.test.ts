import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { expect, test } from 'vitest'
import { addonPrograms, addons, catalogue } from '../../main/addons/table.ts'
import { imageCatalogue } from '../../main/cluster/spec/image-catalogue.ts'
import { standardPrograms } from '../../main/programs/standard-programs.ts'
import { remedyAddons } from '../../preload/contract/addons.ts'

const root = join(import.meta.dirname, '../..')
const folders = readdirSync(join(root, 'main/addons'), { withFileTypes: true })
  .filter((entry) => entry.isDirectory() && entry.name !== 'shared')
  .map(({ name }) => name)

/** The files that load together with `file`. */
function loadedWith(file: string, loaded = new Set<string>()): Set<string> {
  if (loaded.has(file) || !file.endsWith('.ts')) return loaded
  loaded.add(file)
  const source = readFileSync(join(root, file), 'utf8')
  for (const [, target] of source.matchAll(/^import (?!type )[^']*'(\.[^']+)'/gm))
    loadedWith(posix.join(posix.dirname(file), target!), loaded)
  return loaded
}

test('the table lists the add-on of every folder once', async () => {
  for (const folder of folders) {
    const exported = Object.values((await import(`../../main/addons/${folder}/addon.ts`)) as Record<string, unknown>)
    expect(addons, folder).toContain(exported[0])
  }
  expect(addons).toHaveLength(folders.length)
})

test('no two programs or catalogue entries have the same name', () => {
  expect(addons.flatMap((addon) => Object.keys(addon.programs ?? {}))).toEqual([...addonPrograms.keys()])
  expect(addons.flatMap((addon) => Object.keys(addon.catalogue ?? {}))).toEqual([...catalogue.keys()])
  expect([...addonPrograms.keys()].filter((name) => standardPrograms.has(name))).toEqual([])
})

test('each published image of an add-on states the oldest release that it follows', () => {
  // Their controllers choose the proxies' tags, and the error pages are the same in every release.
  const unversioned = /^(?:envoy|nginx-gateway-(?:cli|proxy)|custom-error-pages)$/
  const images = imageCatalogue.repositories.filter(({ name }) => !/^docker\.io\/orrery\/|\/agnhost$/.test(name))
  for (const { name, programs = {}, simulates } of images)
    for (const program of Object.values(programs).map((each) => (typeof each === 'string' ? each : each.program))) {
      if (!addonPrograms.has(program) || unversioned.test(program)) continue
      expect(simulates?.programs ?? [], name).toContain(program)
    }
})

test('the add-ons that a diagnosis offers are in the catalogue', () => {
  expect([...catalogue.keys()]).toEqual(expect.arrayContaining([...remedyAddons]))
})

test('the samples that the catalogue names exist', () => {
  const samples = [...catalogue.values()].flatMap(({ manifests }) =>
    manifests.flatMap((manifest) => ('sample' in manifest ? manifest.sample : [])),
  )
  expect(samples).not.toEqual([])
  expect(samples.filter((sample) => !existsSync(join(root, 'resources/manifests', sample)))).toEqual([])
})

test('add-ons get their options from shared/flags.ts, and read no raw arguments', () => {
  const readers = readdirSync(join(root, 'main/addons'), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts') && !file.endsWith('.test.ts'))
    .filter((file) => /\b(argv|parseFlags|goFlagValue)\b/.test(readFileSync(join(root, 'main/addons', file), 'utf8')))
  expect(readers).toEqual([join('shared', 'flags.ts')])
})

test('loading the table loads no program', () => {
  const loaded = [...loadedWith('main/addons/table.ts')]
  expect(loaded).toContain('main/addons/coredns/manifest.ts')
  expect(loaded.filter((file) => !/\/(table|addon|manifest|catalogue)\.ts$/.test(file)).sort()).toEqual([
    'main/addons/metrics-server/api-versions.ts',
    'main/addons/registry/private-registry.ts',
    'main/addons/shared/rbac.ts',
    'main/api/machinery/kubeadm-releases.ts',
    'main/api/machinery/memoize.ts',
    'main/api/machinery/releases.ts',
    'main/node/network/policy/agent-certificate.ts',
    'main/node/runtime/processes/lazy-program.ts',
  ])
})
