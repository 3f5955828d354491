/** `npm run site`, which npm runs in the repository's root. */
import { copyFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import vue from '@vitejs/plugin-vue'
import { build, preview } from 'vite'
import { windowBuild } from '../../loader/window-build.ts'
import { browsers, buildWorkers } from './workers.ts'
import { pageWorkers } from './page-workers.ts'
import type { StartupParts } from './startup-chunks.ts'
import { waitingImports } from './waiting-imports.ts'

const usage = `Write Orrery's site to out/site: static files for any host, under any path.

Usage:
  npm run site [-- --serve [--port PORT]]

  --serve      then show it on this computer
  --port PORT  the port for --serve (default 4173, or the next free one)
`

const windowParts: StartupParts = {
  page: ['renderer/site/index.html'],
  window: ['renderer/site/window.ts'],
  panels: ['renderer/shell/terminal/TerminalPanel.vue', 'renderer/learning/lessons/GuidePanel.vue'],
}

const root = process.cwd()
const site = join(root, 'out', 'site')

async function buildSite(): Promise<void> {
  rmSync(site, { recursive: true, force: true })
  const files = await buildWorkers(root, site)
  for (const name of ['LICENSE', 'NOTICE']) copyFileSync(join(root, name), join(site, name))
  const page = join(root, 'renderer', 'site')
  const workers = pageWorkers(root, windowParts)
  await build({
    configFile: false,
    root: page,
    base: './',
    logLevel: 'warn',
    plugins: [vue(), workers.plugin, waitingImports(root, 'page')],
    define: { SITE_FILES: JSON.stringify(files) },
    build: {
      ...windowBuild(join(page, 'index.html'), workers.groups),
      chunkSizeWarningLimit: Infinity,
      outDir: site,
      emptyOutDir: false,
      target: browsers,
    },
  })
}

async function run(): Promise<void> {
  const { values } = parseArgs({
    options: { serve: { type: 'boolean' }, port: { type: 'string' }, help: { type: 'boolean', short: 'h' } },
  })
  if (values.help) return void process.stdout.write(usage)
  const port = values.port === undefined ? undefined : Number(values.port)
  if (port !== undefined && !(values.serve && Number.isInteger(port) && port >= 0 && port <= 65_535))
    throw new Error('--port takes a number up to 65535, and needs --serve')
  await buildSite()
  process.stdout.write('Wrote out/site.\n')
  if (!values.serve) return
  const { resolvedUrls } = await preview({
    configFile: false,
    appType: 'mpa',
    build: { outDir: site },
    preview: { host: '127.0.0.1', port, strictPort: port !== undefined },
  })
  process.stdout.write(`Orrery's site: ${resolvedUrls!.local[0]}\n`)
}

run().catch(({ message }: Error) => {
  process.stderr.write(`npm run site: ${message}\n`)
  process.exitCode = 1
})
