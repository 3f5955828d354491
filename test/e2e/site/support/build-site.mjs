// Runs `npm run site` if a source is newer than out/site.
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { isCurrent } from '../../../../main/desktop/is-current.mjs'

const root = fileURLToPath(new URL('../../../..', import.meta.url))
if (!isCurrent(root, [join('out', 'site', 'index.html')]))
  process.exitCode = spawnSync('npm run --silent site', { cwd: root, shell: true, stdio: 'inherit' }).status ?? 1
