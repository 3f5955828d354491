import { readdirSync, readFileSync } from 'node:fs'
import { join, posix, resolve } from 'node:path'
import picomatch from 'picomatch'
import type { TrafficRequest } from '../../../../preload/contract/traffic.ts'
import type { ClusterSpec } from '../../../cluster/spec/spec.ts'
import { Declaration } from '../../../cluster/lesson-history/grading/declaration.ts'
import { checkRequest } from '../../../cluster/live-traffic/inputs.ts'
import { productFolder } from '../../host/paths.ts'
import { addonAsset } from './addon-assets.ts'
import { atLevel } from './exam-levels.ts'
import {
  readIndex,
  type IndexFile,
  type IndexHint,
  type IndexPage,
  type IndexPrediction,
  type IndexTraffic,
} from './index-file.ts'
import { LessonFolder } from './lesson-folder.ts'
import { lessonSpec, pagePicture, type Asset, type Lesson, type Page, type Step, type StepTraffic } from './lesson.ts'
import { variantsOf } from './parameters.ts'
import { scenarioNotes } from './scenario-notes.ts'

/** Loads a folder in Killercoda's scenario format. Throws LabUsageError with the file and field. */
export function loadLesson(path: string, id: string = resolve(path)): Lesson {
  const folder = new LessonFolder(path)
  const { id: ownId, details, backend, ...summary } = readIndex(folder)
  const read = <K extends string>(from: Partial<Record<K, string>>, field: string, key: K): string | undefined =>
    from[key] ? folder.text(from[key], `details.${field}.${key}`) : undefined
  const pageOf = (page: IndexPage, field: string): Page => ({
    title: page.title,
    ...pagePicture(page),
    open: page.open && nodePath(page.open),
    file: page.text,
    text: read(page, field, 'text') ?? '',
    background: read(page, field, 'background') ?? read(page, field, 'courseData'),
    foreground: read(page, field, 'foreground') ?? read(page, field, 'code'),
    resume: read(page, field, 'resume'),
    ...(page.load && {
      load: folder.inField(`details.${field}.load`, () => checkRequest(page.load as unknown as TrafficRequest)),
    }),
  })
  const steps = details.steps.map((step, index): Step => {
    const field = `steps[${index}]`
    const answer = step.wrong.length > 0 ? 'wrong' : step.alternative && 'alternative'
    if (answer && !step.verify) throw folder.error(`details.${field}.verify`, `is required with "${answer}"`)
    const { traffic } = step
    if (traffic && !step.verify) throw folder.error(`details.${field}.verify`, 'is required with "traffic"')
    const page = pageOf(step, field)
    const { prediction } = step
    return {
      ...page,
      ...(prediction && folder.inField(`details.${field}.text`, () => withPrediction(page.text, prediction))),
      reset: read(step, field, 'reset'),
      traffic: traffic && folder.inField(`details.${field}.traffic`, () => trafficOf(traffic)),
      ...hintsOf(step.hints),
      live: step.live,
      verify: read(step, field, 'verify'),
      solution: read(step, field, 'solution'),
      alternative: read(step, field, 'alternative'),
      wrong: step.wrong.map((file) => ({ file, script: folder.text(file, `details.${field}.wrong`) })),
    }
  })
  if (summary.kind === 'incident' && (steps.length !== 1 || !steps[0]!.traffic))
    throw folder.error('details.steps', 'an incident has one step, with "traffic"')
  if (summary.kind !== 'incident' && steps.some(({ traffic }) => traffic))
    throw folder.error('kind', 'must be "incident" if a step has "traffic"')
  const spec = folder.inField('backend.spec', () => lessonSpec(/2nodes/i.test(backend.imageid) ? 1 : 0, backend.spec))
  const samples = folder.inField('details.samples', () => details.samples.map(sampleAsset))
  const addons = folder.inField('details.addons', () => details.addons.map((name) => addonAsset(name, spec)))
  const [intro, finish] = [
    details.intro && pageOf(details.intro, 'intro'),
    details.finish && pageOf(details.finish, 'finish'),
  ]
  if (summary.host !== undefined && !spec.machines.some(({ name }) => name === summary.host)) {
    throw folder.error('host', 'the back end has no such machine')
  }
  const lesson: Lesson = {
    id,
    ownId,
    ...summary,
    spec,
    assets: [...samples, ...addons, ...assetsOf(folder, details.assets, spec)],
    folder: resolve(path),
    isScenario: summary.kind === undefined && backend.spec === undefined,
    notes: scenarioNotes(backend.imageid, [intro, ...steps, finish]),
    intro,
    steps,
    finish,
  }
  const variants = folder.inField('parameters', () => variantsOf(lesson))
  for (const { mayChange = [] } of variants) folder.inField('mayChange', () => new Declaration(mayChange))
  folder.inField('details', () => atLevel(lesson, 'hard'))
  return lesson
}

function nodePath(path: string, name: string = '.'): string {
  return posix.resolve('/root', path.replace(/^~(?=\/|$)/, '/root'), name)
}

function withPrediction(markdown: string, prediction: IndexPrediction): Pick<Step, 'text' | 'prediction'> {
  const [text = '', experiment = '', ...more] = markdown.split(/^\{\{prediction\}\}[ \t]*$/m)
  if (more.length > 0) throw new Error('has more than one {{prediction}} line')
  return { text, prediction: { ...prediction, experiment } }
}

function hintsOf(entries: readonly IndexHint[]): Pick<Step, 'hints' | 'hintsUntil'> {
  const hints = entries.map((entry) => (typeof entry === 'string' ? { text: entry, until: undefined } : entry))
  const until = hints.flatMap(({ until }, index) => (until ? [[index, until] as const] : []))
  return { hints: hints.map(({ text }) => text), ...(until.length > 0 && { hintsUntil: Object.fromEntries(until) }) }
}

function trafficOf({ hold = 30, reference, expect, ...request }: IndexTraffic): StepTraffic {
  return { request: checkRequest(request as unknown as TrafficRequest), hold, reference, expect }
}

/** One of the sample manifests, placed in /root. */
function sampleAsset(name: string): Asset {
  const folder = join(productFolder(), 'resources', 'manifests')
  const names = readdirSync(folder)
  if (!names.includes(name)) throw new Error(`"${name}" is not one of ${names.join(', ')}`)
  return { machine: '', path: `/root/${name}`, content: readFileSync(join(folder, name)) }
}

function assetsOf(folder: LessonFolder, hosts: IndexFile['details']['assets'], spec: ClusterSpec): Asset[] {
  return Object.entries(hosts).flatMap(([host, entries]) => {
    const machine = spec.machines.find(({ name }, index) => host === name || host === `host0${index + 1}`)?.name
    if (!machine) throw folder.error(`details.assets.${host}`, 'the back end has no such host')
    const names = folder.assetNames()
    return entries.flatMap(({ file, target, chmod }, index) => {
      const field = `details.assets.${host}[${index}].file`
      const spelled = posix.normalize(file)
      const pattern = spelled.normalize('NFC')
      const matches = folder.inField(field, () =>
        picomatch([pattern, posix.join(pattern, '**')], { dot: true, noextglob: true }),
      )
      const found = names.filter((name) => matches(name.normalize('NFC')))
      if (found.length === 0 && !file.includes('*')) throw folder.error(field, `"assets/${file}" does not exist`)
      return found.map((name) => {
        const source = `assets/${name}`
        // A script saved on Windows has to run; other assets stay byte for byte.
        const content = name.endsWith('.sh') ? Buffer.from(folder.text(source, field)) : folder.bytes(source, field)
        // The lesson's scripts spell an accented name as its index does.
        const composed = name.normalize('NFC')
        return { machine, path: nodePath(target, composed === pattern ? spelled : composed), content, chmod }
      })
    })
  })
}
