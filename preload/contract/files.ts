import type { Unstructured } from '../../main/api/machinery/object.ts'
import type { Note } from '../../main/kernel/not-simulated.ts'
import type { ProgressCounts } from './progress.ts'
import type { ClassResults } from './results.ts'

/** A lesson's folder as a zip archive. */
export const lessonExtension = '.orrery-lesson'

/** Files cross the bridge in base64 chunks of this many bytes. */
export const chunkBytes = 1024 ** 2

/** Limits on what is opened at once. A lab, a replay and a lesson also have their own. */
export const fileLimits = {
  objects: 500,
  /** Of all manifests together, and of a packed chart. */
  manifestBytes: 8 * 1024 ** 2,
  files: 2_000,
  /** Of a zip archive and its contents, and of what a browser sends, unless that is an exported lab. */
  uploadBytes: 32 * 1024 ** 2,
  readMs: 30_000,
  heapMiB: 1_024,
} as const

export const examRefusal = 'Files cannot be opened during an exam'

/** Marks an object that Helm creates at a step of a release, and not as part of it. */
export const hookAnnotation = 'helm.sh/hook'

export interface FileType {
  readonly name: string
  /** Without the dot. */
  readonly extensions: readonly string[]
}

export interface SaveDialog {
  readonly title: string
  /** The name that the dialog proposes. */
  readonly fileName: string
  readonly type: FileType
}

export interface SaveRequest extends SaveDialog {
  /** It may hold keys or Secrets, so only the user may read it. */
  readonly isPrivate: boolean
}

/** What a file holds. A replay has no summary, because it opens at once. */
export type FileSummary =
  | { readonly type: 'refused'; readonly problems: readonly string[] }
  /** It refers to a path outside its folder, which has not been read. */
  | { readonly type: 'outside'; readonly outside: string }
  | { readonly type: 'lab' }
  | KindSummary
  | { readonly type: 'progress'; readonly counts: ProgressCounts }
  | { readonly type: 'lesson' | 'course'; readonly title: string; readonly description: string }
  | ({ readonly type: 'results' } & ClassResults)
  /** In the order in which to apply them. With `chart`, they are what it renders. */
  | { readonly type: 'manifests'; readonly objects: readonly Unstructured[]; readonly chart?: ChartSummary }

/** The lab that a kind configuration gives. */
export interface KindSummary {
  readonly type: 'kind'
  readonly text: string
  readonly cluster: string
  readonly kubernetesVersion: string
  readonly nodes: readonly { readonly name: string; readonly details: readonly string[] }[]
  readonly differences: readonly Note[]
}

export interface ChartSummary {
  readonly name: string
  readonly version: string
  readonly releaseName: string
  /** Set by `files.placeChart`. Until then, the chart is rendered for `default`. */
  readonly namespace?: string | undefined
  /** What its templates use that is not simulated. */
  readonly notes: readonly string[]
}

/** The file that the user asked to open. Nothing has been applied, run or imported. */
export type OpenedFile = { readonly id: number; readonly name: string } & (FileSummary | { readonly type: 'reading' })

export interface UploadedFile {
  /** Separated by slashes, and starting with the name of the file or folder that the user chose. */
  readonly path: string
  readonly bytes: number
}

interface Call<Argument, Result = null> {
  readonly argument: Readonly<Argument>
  readonly result: Result
}

/** The calls that open a file answer at once. Its summary, or why it is refused, arrives in `files.state`. */
export interface FileCalls {
  /** Shows the desktop app's dialog, and opens the choice. */
  'files.choose': Call<{ what: 'file' | 'folder' | 'results' }>
  'files.open': Call<{ paths: readonly string[] }>
  /** Opens manifests that have no file. Messages call them `name`. */
  'files.openText': Call<{ text: string; name: string }>
  /** For a browser, which knows no paths. Answers with the `id`, or null if the files are refused. */
  'files.beginUpload': Call<{ files: readonly UploadedFile[] }, number | null>
  /** Appends base64 to the file at `index`. Answers whether the upload is still wanted. */
  'files.upload': Call<{ id: number; index: number; data: string }, boolean>
  'files.finishUpload': Call<{ id: number }>
  'files.allowOutside': Call<{ id: number }>
  /** Creates an untrusted lab. Like `files.openLesson`, it closes the file if it succeeds. */
  'files.importLab': Call<{ id: number; lab: string }>
  /** Renders a chart again, for the namespace in which it is to be installed. */
  'files.placeChart': Call<{ id: number; namespace: string }>
  /** Runs Helm in the lab that the window shows. */
  'files.installChart': Call<{ id: number; upgrade: boolean }>
  /** Starts a lesson, or adds a course and answers with its id. */
  'files.openLesson': Call<{ id: number }, string | null>
  /** Merges the file into the learner's progress, and answers whether anything was new. */
  'files.restoreProgress': Call<{ id: number }, boolean>
  /** The open results as the text of a CSV file: those of one lesson, or all. */
  'files.classCsv': Call<{ id: number; lesson?: string | undefined }, string>
  'files.close': Call<{ id: number }>
  /** Shows the desktop app's dialog, and writes `data`, which is base64. Answers with the path, or null after Cancel. */
  'files.save': Call<SaveRequest & { data: string }, string | null>
}

export interface FileStreams {
  /** Emits immediately, then on each change. A newer file replaces the open one. */
  'files.state': { readonly argument: null; readonly event: OpenedFile | null }
}
