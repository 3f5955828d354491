import { isAbsolute } from 'node:path'
import { BridgeError } from '../../../preload/contract/bridge.ts'
import { labExtension } from '../../../preload/contract/checkpoints.ts'
import {
  examRefusal,
  lessonExtension,
  type FileCalls,
  type FileStreams,
  type FileType,
} from '../../../preload/contract/files.ts'
import { progressExtension } from '../../../preload/contract/progress.ts'
import { replayExtension, type ReplayFile } from '../../../preload/contract/replay-file.ts'
import type { LabServices } from '../../../preload/contract/services.ts'
import { rethrow } from '../errors/rethrow.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import type { FileDialogs } from '../host/file-dialogs.ts'
import { saveFile } from '../host/save-file.ts'
import type { CurrentLab } from '../lifecycle/current-lab.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { LabStore } from '../store/lab-store.ts'
import { installChart } from './install-chart.ts'
import { keepUnzippedLesson, keepUploadedLesson } from './keep-lesson.ts'
import { Opener } from './opener.ts'
import { readInThread } from './reader-thread.ts'

export interface FileServices {
  readonly calls: Pick<LabServices['calls'], keyof FileCalls>
  readonly streams: Pick<LabServices['streams'], keyof FileStreams>
  readonly opener: Opener
}

/** The other services, which take over once a file is known. */
export interface FileTargets {
  readonly showsRealCluster: () => boolean
  readonly openReplay: (file: ReplayFile) => void
  readonly lessons: Pick<LabServices['calls'], 'lesson.open' | 'lesson.addCourse'>
}

const openable: FileType = {
  name: 'Manifests, charts, labs, replays, lessons, progress and results',
  extensions: [
    '.yaml',
    '.yml',
    '.json',
    '.tgz',
    '.gz',
    '.zip',
    '.csv',
    labExtension,
    replayExtension,
    lessonExtension,
    progressExtension,
  ].map((each) => each.slice(1)),
}

const ask = <T>(question: () => T | Promise<T>): Promise<T> => Promise.resolve().then(question).catch(rethrow)
const act = (action: () => Promise<void> | void): Promise<null> => ask(action).then(() => null)

/** Opens and saves the user's files, whichever cluster the window shows. */
export function fileServices(
  current: CurrentLab<Lab>,
  dialogs: Partial<FileDialogs>,
  targets: FileTargets,
): FileServices {
  const { home, product } = current.own.options
  const refusal = (): string | undefined => (current.lab.options.exam ? examRefusal : undefined)
  const requireLab = (action: string): void => {
    const reason = targets.showsRealCluster() ? `Disconnect from the real cluster to ${action}` : refusal()
    if (reason) throw new LabUsageError(reason)
  }
  const dialog = <K extends keyof FileDialogs>(name: K): FileDialogs[K] => {
    const show: FileDialogs[K] | undefined = dialogs[name]
    if (!show) throw new BridgeError({ code: 'unsupported', message: 'only the desktop app has dialogs' })
    return show
  }
  const opener = new Opener({
    refusal,
    read: (source, signal) =>
      readInThread(product, { source, kubernetesVersion: current.state.kubernetesVersion }, signal),
    openReplay(file) {
      requireLab('open a replay')
      targets.openReplay(file)
    },
  })
  return {
    opener,
    calls: {
      'files.choose': async ({ what }) => {
        const folders = async (): Promise<string[]> => [(await dialog('chooseFolder')('Open folder')) ?? []].flat()
        const paths = await (what === 'file' ? dialog('chooseFiles')('Open file', [openable]) : folders())
        opener.open({ paths, areResults: what === 'results' })
        return null
      },
      'files.open': ({ paths }) =>
        act(() => {
          if (!paths.every((path) => isAbsolute(path))) throw new LabUsageError('the paths must be absolute')
          opener.open({ paths })
        }),
      'files.openText': ({ text, name }) => act(() => opener.open({ text: String(text), name: String(name) })),
      'files.beginUpload': ({ files }) => opener.beginUpload(files),
      'files.upload': ({ id, index, data }) => opener.upload(id, index, Buffer.from(data, 'base64')),
      'files.finishUpload': ({ id }) => act(() => opener.finishUpload(id)),
      'files.allowOutside': ({ id }) => act(() => opener.allowOutside(id)),
      'files.placeChart': ({ id, namespace }) => act(() => opener.placeChart(id, String(namespace))),
      'files.importLab': ({ id, lab }) =>
        act(async () => {
          const { importLab } = await import('../checkpoints/import-lab.ts')
          const [file] = opener.opened(id, 'lab')
          await opener.use(file, importLab(new LabStore(home), file.path!, lab, file.name))
        }),
      'files.installChart': ({ id, upgrade }) =>
        act(async () => {
          requireLab('install a chart')
          const [file, { chart }] = opener.opened(id, 'manifests')
          if (!chart || !file.archive) throw new LabUsageError('this file is not a chart')
          await installChart(current.lab, { ...chart, archive: file.archive, upgrade })
        }),
      'files.openLesson': ({ id }) =>
        ask(() => {
          requireLab('open a lesson')
          const [file, { type, title, description }] = opener.opened(id, 'lesson', 'course')
          const lastingFolder = (path: string): Promise<string> | string => {
            if (file.source && 'isUnzipped' in file.source)
              return keepUnzippedLesson(home, path, file.lessonId ?? `${title}\n${description}`)
            return file.upload ? keepUploadedLesson(home, path, title) : path
          }
          const open = async (): Promise<string | null> => {
            const folder = await lastingFolder(file.path!)
            return targets.lessons[type === 'course' ? 'lesson.addCourse' : 'lesson.open']({ folder })
          }
          return opener.use(file, open())
        }),
      'files.restoreProgress': ({ id }) =>
        ask(async () => {
          const { ProgressStores } = await import('../lessons/backup/stores.ts')
          const isChanged = new ProgressStores(home).restore(opener.opened(id, 'progress')[0].backup!)
          opener.close(id)
          return isChanged
        }),
      'files.classCsv': ({ id, lesson }) =>
        ask(async () =>
          (await import('../lessons/results/class.ts')).classCsv(opener.opened(id, 'results')[1], lesson),
        ),
      'files.close': ({ id }) => act(() => opener.close(id)),
      'files.save': async ({ data, isPrivate, ...request }) => {
        const path = await dialog('chooseSavePath')(request)
        if (path !== null) await saveFile(path, Buffer.from(data, 'base64'), { isPrivate }).catch(rethrow)
        return path
      },
    },
    streams: { 'files.state': (_, emit) => opener.listen(emit) },
  }
}
