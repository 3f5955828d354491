import { createHash } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { build, type Rolldown } from 'vite'
import type { SiteFiles } from '../../../preload/contract/site.ts'
import { nodeModules } from './node-modules.ts'
import { packResources } from './resources.ts'

export const browsers = ['chrome120', 'firefox128', 'safari17.4']
const folder = 'lab'

/** The modules that the guide's start loads, each with what it imports. */
const startupModules = [
  'site/worker.ts',
  'site/lab-worker.ts',
  'site/thread-worker.ts',
  'site/site-lab.ts',
  'cluster-thread/worker.node.ts',
  'lab/lessons/controller.ts',
]

/** Builds the lab and the simulation for a browser's workers. */
export async function buildWorkers(root: string, site: string): Promise<SiteFiles> {
  const resources = packResources(root)
  // Some hosts would mark a `.gz` file as encoded, and the browser would unpack it.
  const resourcesFile = `resources-${createHash('sha256').update(resources).digest('hex').slice(0, 8)}.bin`
  const { output } = (await build({
    configFile: false,
    root,
    base: './',
    logLevel: 'warn',
    publicDir: false,
    plugins: [nodeModules(join(root, 'main'))],
    define: { RESOURCES_FILE: JSON.stringify(resourcesFile) },
    environments: { client: { keepProcessEnv: true } },
    build: {
      outDir: join(site, folder),
      assetsDir: '',
      target: browsers,
      modulePreload: false,
      reportCompressedSize: false,
      chunkSizeWarningLimit: Infinity,
      license: { fileName: 'LICENSES.md' },
      rolldownOptions: {
        input: join(root, 'main/site/worker.ts'),
        checks: { bundlerTimings: false, ineffectiveDynamicImport: false },
      },
    },
  })) as Rolldown.RolldownOutput
  writeFileSync(join(site, folder, resourcesFile), resources)
  const chunks = output.filter((file) => file.type === 'chunk')
  const startup = new Set(
    startupModules.map((path) => chunks.find(({ moduleIds }) => moduleIds.some((id) => id.endsWith(`/main/${path}`)))!),
  )
  for (const { imports } of startup)
    for (const chunk of chunks) if (imports.includes(chunk.fileName)) startup.add(chunk)
  return {
    labWorker: `${folder}/${chunks.find(({ isEntry }) => isEntry)!.fileName}`,
    startup: [
      ...Array.from(startup, ({ fileName, code }) => ({
        path: `${folder}/${fileName}`,
        bytes: Buffer.byteLength(code),
      })),
      { path: `${folder}/${resourcesFile}`, bytes: resources.length },
    ],
  }
}
