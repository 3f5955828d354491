#!/usr/bin/env node
/** Bundles in-process.ts (or ENTRY, beside it) and runs it: `node test/bench/in-process.mjs [PODS [NODES [RUNS]]] [-- node flags, such as --cpu-prof]`. */
import { fileURLToPath } from 'node:url'
import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { build } from 'rolldown'

/** Where the bundle and its source map stay, for whoever reads a profile. */
const keep = process.env.KEEP
const dashes = process.argv.indexOf('--')
const args = process.argv.slice(2, dashes === -1 ? undefined : dashes)
const flags = dashes === -1 ? [] : process.argv.slice(dashes + 1)
const folder = keep ?? mkdtempSync(join(tmpdir(), 'orrery-bench-'))
const file = join(folder, 'in-process.mjs')
/** Files as text, as Vite imports them. */
const raw = {
  name: 'raw',
  resolveId: (id, importer) => (id.endsWith('?raw') ? resolve(dirname(importer), id) : undefined),
  load: (id) => (id.endsWith('?raw') ? `export default ${JSON.stringify(readFileSync(id.slice(0, -'?raw'.length), 'utf8'))}` : undefined),
}
/** The checkout whose product is measured. */
const sources = process.env.SOURCES ?? fileURLToPath(new URL('../..', import.meta.url))
const cluster = { name: 'cluster', resolveId: (id) => (id === './bench-cluster.ts' ? join(sources, 'test', 'bench', id) : undefined) }
await build({ input: fileURLToPath(new URL(process.env.ENTRY ?? 'in-process.ts', import.meta.url)), platform: 'node', plugins: [raw, cluster], external: ['node-pty', 'playwright-core', '@sqlite.org/sqlite-wasm'], output: { file, paths: { 'playwright-core': import.meta.resolve('playwright-core') }, format: 'esm', codeSplitting: false, sourcemap: keep !== undefined }, logLevel: 'silent' })
// The product looks for its resources and its engines above the running bundle.
for (const name of ['resources', 'node_modules']) if (!existsSync(join(folder, name))) symlinkSync(join(sources, name), join(folder, name), 'junction')
const { status } = spawnSync(process.execPath, [...flags, file, ...args], { stdio: 'inherit' })
if (keep === undefined) rmSync(folder, { recursive: true, force: true })
process.exit(status ?? 1)
