import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { builtinModules } from 'node:module'
import { join } from 'node:path'
import { build, type Rolldown } from 'vite'
import type { SiteFiles } from '../../../preload/contract/site.ts'
import { nodeModules } from './node-modules.ts'
import { packResources } from './resources.ts'
import { startupChunks, type StartupParts } from './startup-chunks.ts'
import { staticImports } from './static-imports.ts'
import { waitingImports } from './waiting-imports.ts'

export const browsers = ['chrome120', 'firefox128', 'safari17.4']
const folder = 'lab'
/** Vite's list of licences leaves out what only the engines' threads contain. */
const enginePackages = ['@electric-sql/pglite', '@electric-sql/pglite-prepopulatedfs', 'jq-wasm']

const startupParts: StartupParts = {
  globals: ['main/site/worker.ts'],
  files: ['main/site/thread-worker.ts', 'main/site/lab-worker.ts'],
  lab: ['main/site/site-lab.ts', 'main/site/first-progress.ts', 'main/lab/lessons/controller.ts'],
  cluster: ['main/cluster/cluster.ts', 'main/cluster-thread/thread-services.node.ts'],
  programs: [
    'main/addons/coredns/coredns.ts',
    'main/addons/local-path-provisioner/programs.ts',
    'main/addons/metrics-server/programs.ts',
    'main/cli/kubectl/whole.ts',
    'main/cluster/lesson-history/grading/command.ts',
    'main/programs/network/curl.ts',
    'main/programs/servers/nginx/entrypoint.ts',
    'main/programs/servers/nginx/nginx.ts',
  ],
}

/** Bundles a module, given relative to `root`, for a browser's worker. */
export async function bundleWorker(
  root: string,
  entry: string,
  outDir: string,
  define: Record<string, string> = {},
  parts: StartupParts = {},
): Promise<Rolldown.OutputChunk[]> {
  const { output } = (await build({
    configFile: false,
    root,
    base: './',
    logLevel: 'warn',
    publicDir: false,
    plugins: [nodeModules(join(root, 'main')), staticImports(), waitingImports(root, 'worker')],
    define: {
      ...define,
      // Helm's schema validator builds an address from the worker's own, and throws as it loads if that is a blob's.
      'self.location.origin': '"null"',
    },
    // The engines' threads. jq's system calls are found by their function names.
    worker: {
      format: 'es',
      rolldownOptions: {
        // PGlite's file system for Node is never used, and would bring static imports of Node's modules.
        external: [...builtinModules.filter((name) => name !== 'buffer'), /\/fs\/nodefs\.js$/],
        checks: { eval: false, bundlerTimings: false },
        // One file each, which `engines/thread.ts` waits for.
        output: { keepNames: true, codeSplitting: false },
      },
    },
    environments: { client: { keepProcessEnv: true } },
    build: {
      outDir,
      emptyOutDir: false,
      assetsDir: '',
      target: browsers,
      reportCompressedSize: false,
      chunkSizeWarningLimit: Infinity,
      license: { fileName: 'LICENSES.md' },
      rolldownOptions: {
        input: join(root, entry),
        checks: { bundlerTimings: false, ineffectiveDynamicImport: false },
        output: { codeSplitting: { groups: startupChunks(root, parts) } },
      },
    },
  })) as Rolldown.RolldownOutput
  for (const name of enginePackages) {
    const licence = readFileSync(join(root, 'node_modules', name, 'LICENSE'), 'utf8')
    appendFileSync(join(outDir, 'LICENSES.md'), `\n## ${name}\n\n${licence}`)
  }
  return output.filter((file) => file.type === 'chunk')
}

/** Builds the lab and the simulation for a browser's workers. */
export async function buildWorkers(root: string, site: string): Promise<SiteFiles> {
  const archives = packResources(root)
  const names = Object.entries(archives).map(([part, { name }]) => [part, name])
  const define = { RESOURCE_FILES: JSON.stringify(Object.fromEntries(names)) }
  const chunks = await bundleWorker(root, 'main/site/worker.ts', join(site, folder), define, startupParts)
  for (const { name, bytes } of Object.values(archives)) writeFileSync(join(site, folder, name), bytes)
  const startup = new Set(
    chunks.filter(({ name, isEntry }) => isEntry || name === 'worker.node' || name.startsWith('start-')),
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
      { path: `${folder}/${archives.start.name}`, bytes: archives.start.bytes.length },
    ],
  }
}
