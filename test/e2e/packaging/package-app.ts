import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { electronCommand } from '../support/electron-process.ts'
import { root } from '../support/lab-process.ts'

/** Runs electron-builder offline, with the tests' Electron. The results are in `folder`. */
export async function packageApp(target: 'dir' | 'deb', folder: string): Promise<void> {
  const runtime = dirname(electronCommand()[0]!)
  const version = readFileSync(join(runtime, 'version'), 'utf8').trim()
  const builder = ['node_modules/electron-builder/cli.js', '--linux', target, '--publish', 'never']
  const settings = [`-c.electronDist=${runtime}`, `-c.electronVersion=${version}`, `-c.directories.output=${folder}`]
  const env = { ...process.env, CUSTOM_FPM_PATH: join(import.meta.dirname, 'fpm') }
  await promisify(execFile)(process.execPath, [...builder, ...settings], { cwd: root, env })
}
