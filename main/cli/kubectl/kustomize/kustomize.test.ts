import { win32 } from 'node:path'
import { expect, test } from 'vitest'
import { platformPaths } from '../../host-paths.node.ts'
import { posixPaths } from '../../host-paths.ts'
import { buildResources, type BuildFiles } from './build.ts'

/** An in-memory file system, keyed by absolute path. */
function tree(files: Readonly<Record<string, string>>, paths = posixPaths): BuildFiles {
  return {
    paths,
    read: (path) => new TextEncoder().encode(files[path]),
    kindOf: (path) =>
      path in files ? 'file' : Object.keys(files).some((name) => paths.contains(path, name)) ? 'folder' : undefined,
  }
}

async function names(files: Readonly<Record<string, string>>, folder: string): Promise<string[]> {
  return (await buildResources(tree(files), folder, folder, () => {})).map(
    (object) => `${String(object.kind)}/${(object.metadata as { name: string }).name}`,
  )
}

const base = {
  '/base/kustomization.yaml': 'resources: [pod.yaml]\nconfigMapGenerator: [{name: settings, literals: [a=b]}]\n',
  '/base/pod.yaml':
    'apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec: {containers: [{name: web, image: "nginx:1", envFrom: [{configMapRef: {name: settings}}]}]}\n',
}

test('updates name references after prefixes and hash suffixes are added', async () => {
  const built = await buildResources(
    tree({ ...base, '/top/kustomization.yaml': 'resources: [../base]\nnamePrefix: x-\nnamespace: n\n' }),
    '/top',
    '/top',
    () => {},
  )
  const [settings, pod] = built as unknown as [
    { metadata: { name: string } },
    {
      metadata: { name: string; namespace: string }
      spec: { containers: { envFrom: { configMapRef: { name: string } }[] }[] }
    },
  ]
  expect(settings.metadata.name).toMatch(/^x-settings-[bcdfghkmt2456789]{10}$/)
  expect(pod.metadata).toMatchObject({ name: 'x-web', namespace: 'n' })
  expect(pod.spec.containers[0]!.envFrom[0]!.configMapRef.name).toBe(settings.metadata.name)
})

test('leaves a reference to an object outside the build unchanged', async () => {
  const files = {
    '/k/kustomization.yaml': 'resources: [p.yaml]\nnamePrefix: x-\n',
    '/k/p.yaml': base['/base/pod.yaml'],
  }
  expect(JSON.stringify(await buildResources(tree(files), '/k', '/k', () => {}))).toContain(
    '"configMapRef":{"name":"settings"}',
  )
})

test('on Windows, accepts either slash in a base path, and rejects files outside the folder', async () => {
  const build = (resource: string): Promise<unknown[]> => {
    const files = {
      'C:\\base\\kustomization.yaml': 'resources: [pod.yaml]',
      'C:\\base\\pod.yaml': base['/base/pod.yaml'],
      'C:\\top\\kustomization.yaml': `resources: ['${resource}']`,
    }
    return buildResources(tree(files, platformPaths(win32)), 'C:\\top', '.', () => {})
  }
  for (const path of ['../base', '..\\base\\', 'C:/base']) expect(await build(path)).toMatchObject([{ kind: 'Pod' }])
  await expect(build('..\\base\\pod.yaml')).rejects.toThrow(
    "security; file 'C:\\base\\pod.yaml' is not in or below 'C:\\top'",
  )
})

test('rejects a cycle of kustomizations', async () => {
  await expect(
    names({ '/a/kustomization.yaml': 'resources: [../b]', '/b/kustomization.yaml': 'resources: [../a]' }, '/a'),
  ).rejects.toThrow(/cycle detected/)
})

test('sorts output in legacy order, with namespaces first and webhooks last', async () => {
  const files = {
    '/k/kustomization.yaml': 'resources: [a.yaml]',
    '/k/a.yaml': ['Deployment', 'Service', 'Namespace', 'Foo', 'ValidatingWebhookConfiguration']
      .map((kind) => `apiVersion: v1\nkind: ${kind}\nmetadata: {name: x}\n`)
      .join('---\n'),
  }
  expect(await names(files, '/k')).toEqual([
    'Namespace/x',
    'Service/x',
    'Deployment/x',
    'Foo/x',
    'ValidatingWebhookConfiguration/x',
  ])
})

test.each([
  ['images: [{name: nginx, newTag: 1.20}]', 'images.newTag must be a string'],
  ['nameSuffix: 2', 'nameSuffix must be a string'],
  ['replicas: [{name: web, count: "2"}]', 'replicas.count must be a number'],
])('refuses the wrong type in %s', async (line, message) => {
  const files = { ...base, '/top/kustomization.yaml': `resources: [../base]\n${line}\n` }
  await expect(names(files, '/top')).rejects.toThrow(message)
})
