import { execSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'

// The name `orrery` on the npm registry is not ours, so no documented command may fetch it.
const root = join(import.meta.dirname, '../..')
const safe = 'npx --no -- orrery'
const runner =
  /\b(?:npx|pnpx|bunx|dlx|npm (?:exec|x|i|install|add)|(?:yarn|pnpm|bun) add)(?:\s+-\S*)*\s+orrery(?![\w-])/g
const unsafeIn = (text: string) => (text.match(runner) ?? []).filter((command) => command !== safe)

test('recognizes commands that could fetch the package, or lose flags', () => {
  for (const start of ['npx', 'npx -y', 'npx --no', 'npm exec --', 'npm install -g', 'pnpm dlx'])
    expect(unsafeIn(`Run ${start} orrery serve`), start).toHaveLength(1)
  expect(unsafeIn(`${safe} serve; npm install -g ./orrery-*.tgz`)).toEqual([])
})

test('no page, lesson, message or workflow has such a command', () => {
  const files = ['.', '.github', 'docs', 'main', 'preload', 'renderer', 'resources', 'test']
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: folder !== '.', encoding: 'utf8' }).map((name) =>
        join(folder, name),
      ),
    )
    .filter((file) => /(?<!\.test)\.(md|ts|vue|mjs|sh|json|ya?ml)$/.test(file))
  const texts = files.map((file) => ({ file, text: readFileSync(join(root, file), 'utf8') }))
  expect(texts.filter(({ text }) => text.includes(safe))).not.toEqual([])
  expect(texts.flatMap(({ file, text }) => unsafeIn(text).map((command) => `${file}: ${command}`))).toEqual([])
})

test('the documented form passes every argument and flag to the installed command', () => {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-npx-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ name: 'orrery', version: '0.0.0', bin: 'echo.js' }))
  writeFileSync(join(folder, 'echo.js'), '#!/usr/bin/env node\nconsole.log(JSON.stringify(process.argv.slice(2)))')
  const env = { ...process.env, npm_config_offline: 'true', npm_config_cache: join(folder, 'cache') }
  // Without the `--`, npm takes `--version` for itself.
  const args = ['--version', 'rehearse', './chart', '-f', 'values.yaml', '--help']
  const output = execSync(`${safe} ${args.join(' ')}`, { cwd: folder, env, encoding: 'utf8' })
  expect(JSON.parse(output)).toEqual(args)
})
