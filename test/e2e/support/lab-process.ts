import { spawn, type ChildProcess } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { cacheFolder } from '../../../main/loader/code-cache.ts'
import { spawnStoppable } from './spawn-stoppable.ts'

/** Searched for, because screenshots and benchmarks bundle this file into other folders. */
function projectAbove(folder: string): string {
  if (existsSync(join(folder, 'vitest.config.ts'))) return folder
  return dirname(folder) === folder ? process.cwd() : projectAbove(dirname(folder))
}

export const root = join(projectAbove(import.meta.dirname), '/')
export const bundle = join(root, 'out', 'main', 'orrery.js')

/** For a process with a HOME of its own, which would otherwise compile the whole bundle and save the result. */
export const sharedCodeCache = { ORRERY_CACHE: cacheFolder(process.env, process.platform) ?? 'off' }

/** With NODE_EXTRA_CA_CERTS, Node parses every root certificate as it starts, which doubles a short command's cost. */
const quickStart = { ...sharedCodeCache, NODE_EXTRA_CA_CERTS: '' }

/** The line that `orrery serve` prints when every node is Ready. */
export interface ReadyLine {
  readonly ready: boolean
  readonly server: string
  readonly kubeconfig: string
  readonly window: string | null
  readonly startupMs: number
}

export interface LabProcess {
  readonly child: ChildProcess
  readonly facts: ReadyLine
  readonly home: string
  stderr(): string
  /** Sends SIGTERM, and resolves with the exit code. */
  stop(): Promise<number | null>
}

/** Starts the built product as a user would, in its own home folder. */
export async function startLab(
  args: readonly string[],
  options: { readonly home?: string; readonly env?: Readonly<Record<string, string>> } = {},
): Promise<LabProcess> {
  const home = options.home ?? mkdtempSync(join(tmpdir(), 'orrery-e2e-'))
  const env = { ...process.env, ...quickStart, ...options.env, ORRERY_HOME: home }
  const child = spawnStoppable([bundle, 'serve', ...args], env)
  let errors = ''
  child.stderr.on('data', (chunk: Buffer) => (errors += chunk.toString()))
  const facts = await new Promise<ReadyLine>((resolve, reject) => {
    let text = ''
    child.stdout.on('data', (chunk: Buffer) => {
      text += chunk.toString()
      const line = text.split('\n').find((candidate) => candidate.startsWith('{') && text.includes(`${candidate}\n`))
      if (line) resolve(JSON.parse(line) as ReadyLine)
    })
    child.on('exit', (code) => reject(new Error(`orrery serve ended with code ${code}: ${errors}`)))
  })
  return {
    child,
    facts,
    home,
    stderr: () => errors,
    stop: () =>
      new Promise((resolve) => {
        child.once('exit', (code) => {
          if (!options.home) rmSync(home, { recursive: true, force: true })
          resolve(code)
        })
        child.kill('SIGTERM')
      }),
  }
}

export interface CommandOutcome {
  readonly code: number | null
  readonly stdout: string
  readonly stderr: string
}

/** Runs `orrery …` until it exits. */
export function orrery(
  args: readonly string[],
  environment: Readonly<Record<string, string>> = {},
): Promise<CommandOutcome> {
  return run(process.execPath, [bundle, ...args], { ...quickStart, ...environment })
}

export function run(
  command: string,
  args: readonly string[],
  environment: Readonly<Record<string, string>> = {},
  cwd?: string,
): Promise<CommandOutcome> {
  return new Promise((resolve) => {
    const child = spawn(command, [...args], {
      cwd,
      env: { ...process.env, ...environment },
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    let stdout = ''
    let stderr = ''
    child.stdout.on('data', (chunk: Buffer) => (stdout += chunk.toString()))
    child.stderr.on('data', (chunk: Buffer) => (stderr += chunk.toString()))
    child.on('close', (code) => resolve({ code, stdout, stderr }))
  })
}
