import { existsSync, readdirSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { lessonExtension } from '../../preload/contract/files.ts'
import { downloadFlagOptions, parseDownloadFlags } from '../lab/downloads/flags.ts'
import { DownloadGate } from '../lab/downloads/gate.ts'
import { builtInFolder, builtInIds, builtInLesson, examTaskIds, findLessons } from '../lab/lessons/format/catalogue.ts'
import { drill } from '../lab/lessons/format/drill.ts'
import { describeNote, isDeclared } from '../lab/lessons/tester/expected-notes.ts'
import type { Lesson } from '../lab/lessons/format/lesson.ts'
import { loadLesson } from '../lab/lessons/format/load.ts'
import { homeFolder } from '../lab/host/paths.ts'
import { copyMissing } from '../lab/store/copy-missing.ts'
import { LabUsageError } from '../lab/errors/usage-error.ts'
import { writeEscaped } from '../lab/host/write-escaped.ts'
import { errorText } from '../lab/errors/error-text.ts'

export const usage = `List, create and test lessons, and export your results. Take lessons in the window.

Usage:
  orrery lesson list            the built-in lessons, one a line
  orrery lesson new DIR         create a working lesson to edit
  orrery lesson test [DIR…]     test that each check accepts the right answers and rejects the wrong ones;
                                DIR is a lesson, a folder of lessons, a zip archive of either, or a
                                built-in ID (default: all built-in)
  orrery lesson results         print your lesson progress, incident scores and exam results
  orrery lesson class PATH…     print the exported results in files, folders or zip archives as one CSV table

Flags of results:
      --format csv|json         default: csv
      --name NAME               the learner's name, to tell several files apart
      --output FILE             write a new file instead of printing; class takes this too

Flags of test:
      --drills FIRST[-LAST]     test the drills with these seeds, such as 1-200
      --exams FIRST[-LAST]      test each task and combination of parameters in the exams with these seeds:
                                no point before the solution, all points after it; IDs select tasks
      --shard INDEX/COUNT       test one of COUNT equal parts, such as 1/2, to share the work between processes
      --only ANSWERS            test only the solution, the alternative or the wrong answers
      --continue                leave and continue at every step, which reboots the cluster; tests the solutions,
                                unless --only names other answers
      --additions SEED          follow each solution with harmless labels, annotations, scratch objects, reordered
                                lists and a restart; tests the solutions, unless --only names the alternative
      --variant N               test the solution with only the Nth set of parameters, from 0
  -v, --verbose                 print the output of solutions and checks
      --allow-downloads ORIGIN,…, --mirror ORIGIN=URL
                                as for "orrery serve"; without them, nothing is downloaded
`

interface Target {
  readonly name: string
  load(): Lesson
}

interface ExamTarget {
  readonly name: string
  test(log?: (text: string) => void): Promise<void>
}

const print = (line: string): void => writeEscaped(process.stdout, `${line}\n`)
const printIndented = (text: string): void => print(text.trim().replace(/^/gm, '     '))

/** `orrery lesson`. Exit codes: 0 done, 1 a lesson failed or I/O error, 2 invalid request. */
export async function lessonCommand(argv: readonly string[]): Promise<number> {
  const [command = 'help', ...args] = argv
  try {
    if (command === 'help' || argv.includes('--help') || argv.includes('-h')) process.stdout.write(usage)
    else if (command === 'list') list(args)
    else if (command === 'new') create(args)
    else if (command === 'test') return await test(args)
    else if (command === 'results') return await results(args)
    else if (command === 'class') return await joinResults(args)
    else throw new LabUsageError(`unknown command ${JSON.stringify(command)}; use list, new, test, results or class`)
    return 0
  } catch (error) {
    const { message, code } = error as NodeJS.ErrnoException
    process.stderr.write(`orrery lesson: ${errorText(message)}\n`)
    return error instanceof LabUsageError || code?.startsWith('ERR_PARSE_ARGS') ? 2 : 1
  }
}

function list(args: string[]): void {
  parseArgs({ args })
  const ids = builtInIds()
  const width = Math.max(...ids.map((id) => id.length))
  print(ids.map((id) => `${id.padEnd(width)}   ${builtInLesson(id).title}`).join('\n'))
}

function create(args: string[]): void {
  const [folder, ...extra] = parseArgs({ args, allowPositionals: true }).positionals
  if (!folder || extra.length > 0) throw new LabUsageError('expected exactly one folder')
  if (existsSync(folder) && (!isFolder(folder) || readdirSync(folder).length > 0)) {
    throw new LabUsageError(`${folder} exists and is not an empty folder`)
  }
  copyMissing(join(builtInFolder(), 'template'), folder)
  print(`created ${join(folder, 'index.json')}; test the folder with "orrery lesson test"`)
}

/** Exits with 1 if a damaged file had to be left out. */
async function results(args: string[]): Promise<number> {
  const text = { type: 'string' } as const
  const {
    format = 'csv',
    name,
    output,
  } = parseArgs({ args, options: { format: text, name: text, output: text } }).values
  const { exportResults } = await import('../lab/lessons/results/export.ts')
  return deliver(exportResults(homeFolder(), format, name), output)
}

/** Exits with 1 if a file had to be left out. */
async function joinResults(args: string[]): Promise<number> {
  const { values, positionals } = parseArgs({ args, options: { output: { type: 'string' } }, allowPositionals: true })
  if (positionals.length === 0) throw new LabUsageError('expected a folder or files of exported results')
  const missing = positionals.find((path) => !existsSync(path))
  if (missing !== undefined) throw new LabUsageError(`${missing} does not exist`)
  const { classCsv, readClass } = await import('../lab/lessons/results/class.ts')
  const table = readClass(await Promise.all(positionals.map(unzipped)))
  const warnings = table.skipped.map(({ file, reason }) => `${file}: ${reason}`)
  return deliver({ text: classCsv(table), warnings }, values.output)
}

/** Unpacks an archive into a folder that is removed at exit. Any other path stays as it is. */
async function unzipped(path: string): Promise<string> {
  const isArchive = (path.endsWith(lessonExtension) || /\.zip$/i.test(path)) && !isFolder(path)
  if (!isArchive) return path
  const [{ readZip }, { Upload }] = await Promise.all([import('../lab/files/zip.ts'), import('../lab/files/upload.ts')])
  return (await Upload.of(readZip(path))).finish()[0] ?? path
}

function deliver(exported: { text: string; warnings: readonly string[] }, output: string | undefined): number {
  if (output === undefined) process.stdout.write(exported.text)
  else if (existsSync(output)) throw new LabUsageError(`${output} exists; choose another name`)
  else writeFileSync(output, exported.text, { flag: 'wx' })
  for (const warning of exported.warnings) process.stderr.write(`orrery lesson: left out: ${errorText(warning)}\n`)
  return exported.warnings.length > 0 ? 1 : 0
}

async function test(args: string[]): Promise<number> {
  const options = {
    verbose: { type: 'boolean', short: 'v' },
    drills: { type: 'string' },
    exams: { type: 'string' },
    shard: { type: 'string' },
    only: { type: 'string' },
    continue: { type: 'boolean' },
    additions: { type: 'string' },
    variant: { type: 'string' },
  } as const
  const { values, positionals } = parseArgs({
    args,
    options: { ...options, ...downloadFlagOptions },
    allowPositionals: true,
  })
  if (!/^\d{1,3}$/.test(values.variant ?? '0')) throw new LabUsageError('--variant takes a number from 0 to 999')
  if (!/^[1-9]\d{0,5}$/.test(values.additions ?? '1'))
    throw new LabUsageError('--additions takes a seed from 1 to 999999')
  if (values.additions && values.only === 'wrong')
    throw new LabUsageError('--additions tests right answers, so it cannot be used with --only wrong')
  if (values.exams !== undefined && values.additions)
    throw new LabUsageError('--exams cannot be used with --additions; name the tasks, or "exam" for all')
  if (values.exams !== undefined && (values.continue || values.variant))
    throw new LabUsageError('--exams cannot be used with --continue or --variant; name the tasks, or "exam" for all')
  const gate = new DownloadGate(parseDownloadFlags(values))
  const isInShard = shardFilter(values.shard)
  const lessons = (await Promise.all(positionals.map(async (path) => targetsOf(path, await unzipped(path))))).flat()
  const named = [
    ...(values.exams === undefined ? lessons : await withExamTargets(lessons, seedsOf(values.exams, '--exams'))),
    ...seedsOf(values.drills, '--drills').map((seed) => ({ name: `drill ${seed}`, load: () => drill(seed) })),
  ]
  const targets = (named.length > 0 ? named : testableIds().map(builtInTarget)).filter((_, index) => isInShard(index))
  const { answerKinds, testLesson } = await import('../lab/lessons/tester/tester.ts')
  const only = answerKinds.find((kind) => kind === values.only)
  if (values.only !== undefined && !only) throw new LabUsageError(`--only takes one of ${answerKinds.join(', ')}`)
  let [failed, accepted, rejected] = [0, 0, 0]
  for (const target of targets) {
    const notes = new Map<string, string>()
    try {
      const log = values.verbose ? printIndented : undefined
      if ('test' in target) {
        await target.test(log)
        print(`ok   ${target.name}`)
        continue
      }
      const lesson = target.load()
      const counts = await testLesson(lesson, {
        log,
        download: gate.download,
        only: only ?? (values.continue || values.additions ? 'solution' : undefined),
        continues: values.continue,
        additions: values.additions === undefined ? undefined : Number(values.additions),
        variant: values.variant === undefined ? undefined : Number(values.variant),
        onNote: (note) => {
          if (values.verbose || !isDeclared(lesson, note)) notes.set(note.feature + note.instead, describeNote(note))
        },
      })
      accepted += counts.accepted
      rejected += counts.rejected
      print(`ok   ${target.name}${lesson.steps.some(({ verify }) => verify) ? '' : ' (no checks)'}`)
    } catch (error) {
      failed++
      print(`FAIL ${target.name}`)
      printIndented((error as Error).message)
    }
    for (const line of notes.values()) printIndented(line)
  }
  if (rejected > 0) print(`right answers accepted: ${accepted}; wrong answers rejected: ${rejected}`)
  print(`${targets.length - failed} passed, ${failed} failed`)
  return failed > 0 ? 1 : 0
}

/** `folder` differs from `argument` if that is an archive. */
function targetsOf(argument: string, folder: string): Target[] {
  const targets = isFolder(folder)
    ? findLessons(folder).map((path) => ({ name: join(argument, path), load: () => loadLesson(join(folder, path)) }))
    : testableIds()
        .filter((id) => id === argument || id.startsWith(`${argument}/`))
        .map(builtInTarget)
  if (targets.length === 0)
    throw new LabUsageError(`${argument} is not a folder with an index.json or a built-in lesson`)
  return targets
}

/** Exam tasks among `lessons` select what is tested of the seeds' exams; without any, all is. */
async function withExamTargets(lessons: readonly Target[], seeds: readonly number[]): Promise<(Target | ExamTarget)[]> {
  const { drawnTasks, testExamTask } = await import('../lab/lessons/exam/seed-test.ts')
  const selected = examTaskIds().filter((id) => lessons.some(({ name }) => name === id))
  const drawn = drawnTasks(seeds).filter(({ task }) => selected.length === 0 || selected.includes(task.id))
  if (drawn.length === 0) throw new LabUsageError('no exam with these seeds has such a task')
  return [
    ...lessons.filter(({ name }) => !selected.includes(name)),
    ...drawn.map(({ name, task }): ExamTarget => ({ name, test: (log) => testExamTask(task, log) })),
  ]
}

function shardFilter(shard: string = '1/1'): (index: number) => boolean {
  const [part = 0, count = 0] = /^\d{1,3}\/\d{1,3}$/.test(shard) ? shard.split('/').map(Number) : []
  if (part < 1 || part > count) throw new LabUsageError('--shard takes an index and a count, such as 1/2')
  return (index) => index % count === part - 1
}

function seedsOf(range: string | undefined, flag: string): number[] {
  if (range === undefined) return []
  const [first = 0, last = first] = /^\d{1,6}(-\d{1,6})?$/.test(range) ? range.split('-').map(Number) : []
  if (first < 1 || last < first) throw new LabUsageError(`${flag} takes a seed or a range within 1-999999`)
  return Array.from({ length: last - first + 1 }, (_, index) => first + index)
}

function testableIds(): string[] {
  return [...builtInIds(), ...examTaskIds()]
}

function builtInTarget(id: string): Target {
  return { name: id, load: () => builtInLesson(id) }
}

function isFolder(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory()
}
