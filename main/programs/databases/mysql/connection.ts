import type { Database, Sqlite3Static } from '@sqlite.org/sqlite-wasm'
import type { Kernel } from '../../../kernel/kernel.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { memoryRefusal } from '../../lib/engine-memory.ts'
import { sqliteTable, type TableDefinition } from './definitions.ts'
import { functionsFor, type Facts, type SqlValue } from './functions.ts'
import { MysqlError } from './mysql-error.ts'
import { literal, quoted } from './tokens.ts'
import { caps } from '../../../node/runtime/processes/budget/limits.ts'

/** SQLite cannot yield, so a statement is interrupted after `caps.operationMs` of estimated host time. */
const stepsBetween = 1_000
const stepMs = 0.000025
const valueMs = 0.001
/** Limit on SQLite's heap, which all simulated MySQL servers share. */
export const heapBytesMax = 192 * 1_048_576

let loading: Promise<Sqlite3Static> | undefined

/** Loads SQLite on first use. The simulation is paused while it loads. */
export async function loadSqlite(context: ProcessContext): Promise<Sqlite3Static> {
  const { kernel } = context.stack.network
  const attempt = (loading ??= instantiate(kernel))
  const outcome = attempt.catch((error: unknown) => {
    loading = undefined
    return error
  })
  kernel.hold(outcome)
  await context.sleep(1)
  const refusal = memoryRefusal(context, await outcome)
  if (refusal) throw refusal
  return attempt
}

/** All servers share one instance, which keeps its WebAssembly memory until the thread ends. */
async function instantiate(kernel: Kernel): Promise<Sqlite3Static> {
  const release = await kernel.reserveMemory()
  try {
    const { default: init } = await import('@sqlite.org/sqlite-wasm')
    const sqlite = await init()
    // Failed statements are reported to the client, not on the lab's standard error.
    Object.assign(sqlite.config, { warn: () => {} })
    return sqlite
  } catch (error) {
    release()
    throw error
  }
}

export interface ResultColumn {
  readonly name: string
  /** The column's declared MySQL type; undefined for a computed column. */
  readonly type: string | undefined
  readonly table: string
  readonly schema: string
}

export interface QueryResult {
  readonly columns: readonly ResultColumn[]
  readonly rows: readonly (readonly SqlValue[])[]
}

/** Name of the internal table, present in each database, that stores the MySQL table definitions. */
const definitions = '#definitions'

/** A SQLite connection, with one attached database per MySQL database. */
export class Connection {
  readonly #sqlite: Sqlite3Static
  readonly #db: Database
  readonly schemas = new Map<string, Map<string, TableDefinition>>()
  readonly #context: ProcessContext
  #statementMs = 0

  constructor(context: ProcessContext, engine: Sqlite3Static, facts: () => Facts) {
    this.#context = context
    this.#sqlite = engine
    this.#db = new engine.oo1.DB(':memory:')
    for (const [name, call] of Object.entries(functionsFor(facts))) {
      this.#db.createFunction({
        name,
        arity: -1,
        xFunc: (_: number, ...values: SqlValue[]) => {
          const result = call(...values)
          this.#payFor([...values, result])
          return result
        },
      } as never)
    }
    this.#db.exec('PRAGMA foreign_keys = ON')
    this.#db.exec(`PRAGMA hard_heap_limit = ${heapBytesMax}`)
    const { capi } = engine
    capi.sqlite3_limit(this.#db, capi.SQLITE_LIMIT_LENGTH, caps.textLength)
    capi.sqlite3_progress_handler(this.#db, stepsBetween, () => Number(this.#overruns(stepsBetween * stepMs)), 0)
  }

  #overruns(hostMs: number): boolean {
    this.#context.charge(hostMs)
    return (this.#statementMs += hostMs) > caps.operationMs
  }

  /** Counts the cost of passing values between SQLite and JavaScript toward the statement's time limit. */
  #payFor(values: readonly SqlValue[]): void {
    for (const value of values) {
      const length = typeof value === 'string' || value instanceof Uint8Array ? value.length : 0
      if (this.#overruns(valueMs + length / 100_000))
        throw new MysqlError(
          3024,
          'HY000',
          'Query execution was interrupted, maximum statement execution time exceeded',
        )
    }
  }

  /** Attaches an in-memory database, loading its contents from `bytes` if given. */
  attach(name: string, bytes?: Uint8Array): void {
    if (this.schemas.size >= 10)
      throw new MysqlError(1006, 'HY000', `Can't create database '${name}' (errno: 24 - Too many open files)`)
    this.#db.exec(`ATTACH ':memory:' AS ${quoted(name)}`)
    const tables = new Map<string, TableDefinition>()
    if (bytes) {
      const { capi, wasm } = this.#sqlite
      const code = capi.sqlite3_deserialize(
        this.#db,
        name,
        wasm.allocFromTypedArray(bytes),
        bytes.length,
        bytes.length,
        capi.SQLITE_DESERIALIZE_FREEONCLOSE | capi.SQLITE_DESERIALIZE_RESIZEABLE,
      )
      if (code !== 0) throw new Error(`cannot read the database file: ${code}`)
      for (const [table, definition] of this.query(
        `SELECT name, definition FROM ${quoted(name)}.${quoted(definitions)}`,
      ).rows)
        tables.set(String(table), JSON.parse(String(definition)) as TableDefinition)
    } else this.#db.exec(`CREATE TABLE ${quoted(name)}.${quoted(definitions)} (name TEXT PRIMARY KEY, definition TEXT)`)
    this.schemas.set(name, tables)
  }

  detach(name: string): void {
    this.#db.exec(`DETACH ${quoted(name)}`)
    this.schemas.delete(name)
  }

  bytesOf(name: string): Uint8Array {
    const bytes = this.#sqlite.capi.sqlite3_js_db_export(this.#db, name)
    this.#context.charge(0, bytes.length / 1_000_000)
    return bytes
  }

  close(): void {
    this.#db.close()
  }

  createTable(schema: string, name: string, table: TableDefinition): void {
    for (const statement of sqliteTable(schema, name, table)) this.run(statement)
    this.note(schema, name, table)
  }

  dropTable(schema: string, name: string): void {
    this.run(
      `DROP ${this.schemas.get(schema)?.get(name)?.columns.length === 0 ? 'VIEW' : 'TABLE'} ${quoted(schema)}.${quoted(name)}`,
    )
    this.note(schema, name, undefined)
  }

  /** Stores a table's definition, or deletes it if `table` is undefined. */
  note(schema: string, name: string, table: TableDefinition | undefined): void {
    const tables = this.schemas.get(schema)!
    if (table) {
      tables.set(name, table)
      this.run(
        `REPLACE INTO ${quoted(schema)}.${quoted(definitions)} VALUES (${literal(name)}, ${literal(JSON.stringify(table))})`,
      )
    } else {
      tables.delete(name)
      this.run(`DELETE FROM ${quoted(schema)}.${quoted(definitions)} WHERE name = ${literal(name)}`)
    }
  }

  run(sql: string): void {
    this.query(sql)
  }

  get changes(): number {
    return Number(this.#sqlite.capi.sqlite3_changes(this.#db))
  }

  get lastId(): number {
    return Number(this.#sqlite.capi.sqlite3_last_insert_rowid(this.#db))
  }

  /** Returns a statement's result columns without executing it. */
  columnsOf(sql: string): readonly ResultColumn[] {
    const statement = this.#db.prepare(sql)
    try {
      return this.#columns(statement)
    } finally {
      statement.finalize()
    }
  }

  /** Runs a SQLite statement and returns its rows. SQLite errors are thrown untranslated. */
  query(sql: string): QueryResult {
    this.#statementMs = 0
    const statement = this.#db.prepare(sql)
    try {
      const columns = this.#columns(statement)
      const rows: SqlValue[][] = []
      while (statement.step()) {
        rows.push(columns.map((_, index) => statement.get(index) as SqlValue))
        this.#payFor(rows.at(-1)!)
      }
      return { columns, rows }
    } finally {
      statement.finalize()
    }
  }

  #columns(statement: { readonly columnCount: number; readonly pointer?: number }): ResultColumn[] {
    const { capi } = this.#sqlite
    const pointer = statement.pointer as never
    return Array.from({ length: statement.columnCount }, (_, index) => {
      const schema = capi.sqlite3_column_database_name(pointer, index) ?? ''
      const table = capi.sqlite3_column_table_name(pointer, index) ?? ''
      const origin = capi.sqlite3_column_origin_name(pointer, index) ?? ''
      return {
        name: capi.sqlite3_column_name(pointer, index) ?? '',
        type: this.schemas
          .get(schema)
          ?.get(table)
          ?.columns.find(({ name }) => name === origin)?.type,
        table,
        schema,
      }
    })
  }
}
