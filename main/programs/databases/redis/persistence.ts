import { FileError } from '../../../node/file-error.ts'
import { ifReadable } from '../../../node/runtime/files/config-file.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { failedStartWrite, startWrites } from '../../lib/start-writes.ts'
import type { Configuration } from './configuration.ts'
import { Databases, onDatabase, TooFewDatabases, type Selection } from './databases.ts'
import { productOf, type Product } from './product.ts'
import { encodeCommand, RespParser } from './resp.ts'

const baseFile = 'appendonly.aof.1.base.rdb'
const incrementalFile = 'appendonly.aof.1.incr.aof'
const manifestFile = 'appendonly.aof.manifest'
const manifestOf = ({ name, major }: Product): string =>
  `file ${baseFile} seq 1 type b\nfile ${incrementalFile} seq 1 type i${name === 'redis' && major >= 8 ? ' startoffset 0' : ''}\n`
/** A longer incremental file is folded into the base file. */
const incrementalBytesMax = 1_048_576
const rewriteDelayMs = 1_000
const saveRetryMs = 5_000
const snapshotRefusal = ({ title }: Product): string =>
  `MISCONF ${title} is configured to save RDB snapshots, but it's currently unable to persist to disk. Commands that may ` +
  'modify the data set are disabled, because this instance is configured to report errors during writes if RDB ' +
  `snapshotting fails (stop-writes-on-bgsave-error option). Please check the ${title} logs for details about the RDB error.`

interface Server {
  readonly configuration: Configuration
  readonly keys: () => Databases
  /** `level` is `*` for a notice and `#` for a warning. */
  readonly log: (level: '*' | '#', text: string) => void
}

/** Redis's snapshots and append-only files. Snapshots and base files are in a format of the simulation's own. */
export class Persistence {
  readonly #context: ProcessContext
  readonly #server: Server
  #changes = 0
  #savedAt: number
  /** When the last background save failed, unless a save has worked since. */
  #failedAt: number | undefined
  #nextSave: { readonly at: number; readonly timer: { cancel(): void } } | undefined
  #appendError: FileError | undefined
  #appendedBytes = 0
  /** The database on which the incremental file ends. */
  readonly #appended: Selection = { database: 0 }
  /** The append-only files lack a write, so only a new base file can bring them up to date. */
  #isStale = true
  #isRewriteDue = false
  #baseHasExpiry = false

  constructor(context: ProcessContext, server: Server) {
    this.#context = context
    this.#server = server
    this.#savedAt = context.clock.now()
  }

  get #appends(): boolean {
    return this.#server.configuration.get('appendonly') === 'yes'
  }

  /** The pairs of the `save` directive. */
  get #savePoints(): { readonly afterMs: number; readonly changes: number }[] {
    return [...this.#server.configuration.get('save')!.matchAll(/(\d+)\s+(\d+)/g)].map(([, seconds, changes]) => ({
      afterMs: Number(seconds) * 1000,
      changes: Number(changes),
    }))
  }

  get savesSnapshots(): boolean {
    return this.#savePoints.length > 0
  }

  /** The error with which the server answers writes and PING while it cannot store its data. */
  get refusal(): string | undefined {
    const stops = this.#server.configuration.get('stop-writes-on-bgsave-error') !== 'no'
    if (this.#failedAt !== undefined && stops && this.savesSnapshots) return snapshotRefusal(productOf(this.#context))
    if (this.#appendError && this.#appends)
      return `MISCONF Errors writing to the AOF file: ${this.#appendError.message}`
    return undefined
  }

  get infoLines(): string[] {
    return [
      `rdb_changes_since_last_save:${this.#changes}`,
      `rdb_last_save_time:${Math.floor(this.#savedAt / 1000)}`,
      `rdb_last_bgsave_status:${this.#failedAt === undefined ? 'ok' : 'err'}`,
      `aof_enabled:${Number(this.#appends)}`,
      `aof_last_write_status:${this.#appendError ? 'err' : 'ok'}`,
    ]
  }

  #path(name: string): string {
    return this.#context.path(`${this.#server.configuration.get('dir')}/${name}`)
  }

  #appendPath(name: string): string {
    return this.#path(`appendonlydir/${name}`)
  }

  /** Reads the append-only files or the snapshot. `source` is their name in the log. Throws TooFewDatabases. */
  load(): { readonly keys: Databases; readonly source: string } | undefined {
    const { files } = this.#context
    const isAppended = this.#appends && ifReadable(() => files.exists(this.#appendPath(baseFile)))
    const keys = new Databases(Number(this.#server.configuration.get('databases')))
    try {
      const snapshot = this.#path(this.#server.configuration.get('dbfilename')!)
      keys.load(files.readText(isAppended ? this.#appendPath(baseFile) : snapshot))
    } catch (failure) {
      if (failure instanceof TooFewDatabases) throw failure
      // The file is missing or not in this simulator's format, so the server starts empty.
      return undefined
    }
    if (!isAppended) return { keys, source: 'disk' }
    this.#baseHasExpiry = keys.hasExpiry
    const commands = ifReadable(() => files.read(this.#appendPath(incrementalFile))) ?? new Uint8Array()
    for (const command of new RespParser().push(commands))
      if (Array.isArray(command) && command.length > 0)
        keys.replay(this.#appended, command.map(String), this.#context.clock.now())
    this.#appendedBytes = commands.length
    this.#isStale = false
    return { keys, source: 'append only file' }
  }

  /** Creates the append-only files that are missing. Returns the error with which the server exits. */
  open(): string | undefined {
    if (!this.#appends) return undefined
    const { files } = this.#context
    const problem = failedStartWrite(this.#context, startWrites.redis(this.#path('appendonlydir')))
    if (problem) return problem
    const failure = attempt(() => {
      // A base file that could not be read stays until the first write.
      if (!files.exists(this.#appendPath(baseFile))) this.#writeBase()
      files.write(this.#appendPath(incrementalFile), '', { append: true })
      if (!files.exists(this.#appendPath(manifestFile)))
        files.write(this.#appendPath(manifestFile), manifestOf(productOf(this.#context)))
    })
    return failure && `Can't open the append-only file ${incrementalFile}: ${failure.message}`
  }

  /** Records a write. Without `words`, all the data has been replaced. */
  changed(words?: readonly string[], database = 0): void {
    this.#changes++
    // A command with a relative time to live cannot be run again later, so such keys go into the base file.
    const hasExpiry = this.#baseHasExpiry || this.#server.keys().hasExpiry
    if (!words || !this.#appends || hasExpiry || this.#appendedBytes > incrementalBytesMax) this.#isStale = true
    if (words && !this.#isStale) this.#append(words, database)
    this.schedule()
  }

  /** Plans the next snapshot and the next base file. Call it after a change of the configuration too. */
  schedule(): void {
    const { clock } = this.#context
    if (this.#appends && this.#isStale && !this.#isRewriteDue) {
      this.#isRewriteDue = true
      clock.after(rewriteDelayMs, () => {
        this.#isRewriteDue = false
        this.flush()
        this.schedule()
      })
    }
    const reached = this.#savePoints.filter(({ changes }) => this.#changes >= Math.max(changes, 1))
    const due = this.#savedAt + Math.min(...reached.map(({ afterMs }) => afterMs))
    const at = Math.max(due, (this.#failedAt ?? -Infinity) + saveRetryMs)
    if (at === (this.#nextSave?.at ?? Infinity)) return
    this.#nextSave?.timer.cancel()
    this.#nextSave = undefined
    if (at === Infinity) return
    const timer = clock.afterUncaused(Math.max(0, at - clock.now()), () => {
      this.#nextSave = undefined
      this.saveInBackground()
    })
    this.#nextSave = { at, timer }
  }

  /** Brings the append-only files up to date. */
  flush(): void {
    if (this.#appends && this.#isStale) this.#appendError = attempt(() => this.#writeBase())
  }

  #append(words: readonly string[], database: number): void {
    // A file starts with SELECT, even for database 0.
    if (this.#appendedBytes === 0) this.#appended.database = -1
    const commands = onDatabase(this.#appended, database, words)
    this.#appendError = attempt(() => {
      for (const bytes of commands.map(encodeCommand)) {
        this.#context.files.write(this.#appendPath(incrementalFile), bytes, { append: true })
        this.#appendedBytes += bytes.length
      }
    })
    if (this.#appendError) this.#isStale = true
  }

  #writeBase(): void {
    const { files } = this.#context
    const keys = this.#server.keys()
    files.makeDirectory(this.#path('appendonlydir'), { parents: true })
    files.write(this.#appendPath(baseFile), keys.dump())
    files.write(this.#appendPath(incrementalFile), '')
    files.write(this.#appendPath(manifestFile), manifestOf(productOf(this.#context)))
    this.#baseHasExpiry = keys.hasExpiry
    this.#appendedBytes = 0
    this.#isStale = false
  }

  /** Writes a snapshot. As in Redis, only a failure in the background makes the server refuse writes. */
  save(): boolean {
    const { files, pid, clock } = this.#context
    const { configuration, keys, log } = this.#server
    const temporary = `temp-${pid}.rdb`
    const failure = attempt(() => {
      files.write(this.#path(temporary), keys().dump())
      files.rename(this.#path(temporary), this.#path(configuration.get('dbfilename')!))
    })
    if (failure) {
      if (ifReadable(() => files.exists(this.#path(temporary)))) attempt(() => files.remove(this.#path(temporary)))
      const file = `${temporary} (in server root dir ${configuration.get('dir')})`
      log('#', `Failed opening the temp RDB file ${file} for saving: ${failure.message}`)
      return false
    }
    log('*', 'DB saved on disk')
    this.#changes = 0
    this.#savedAt = clock.now()
    this.#failedAt = undefined
    this.schedule()
    return true
  }

  saveInBackground(): void {
    const { log } = this.#server
    log('*', `Background saving started by pid ${this.#context.pid}`)
    if (this.save()) return log('*', 'Background saving terminated with success')
    log('#', 'Background saving error')
    this.#failedAt = this.#context.clock.now()
    this.schedule()
  }
}

function attempt(write: () => void): FileError | undefined {
  try {
    write()
    return undefined
  } catch (error) {
    if (error instanceof FileError) return error
    throw error
  }
}
