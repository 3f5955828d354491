import { TransactionWrites } from '../transaction-writes.ts'
import type { Account } from './accounts.ts'
import { deletion, insertion, update, type Change } from './changes.ts'
import type { Data } from './data.ts'
import { alterTable, nothing, readTable, type TableDefinition } from './definitions.ts'
import { mysqlErrorOf, type ErrorContext } from './errors.ts'
import { render, type Scope } from './expressions.ts'
import type { Facts } from './functions.ts'
import { describeAll, systemDatabases } from './information.ts'
import { MysqlError } from './mysql-error.ts'
import { done, typed, type Hint, type Outcome } from './result.ts'
import { show } from './show.ts'
import { scaleOf } from './scales.ts'
import { quoted, splitAt, TokenReader, tokensOf, type Token } from './tokens.ts'
import { checkStatement, type StatementLimits } from './refused-statements.ts'

export interface Login {
  readonly account: Account
  readonly address: string
  readonly id: number
  readonly limits: StatementLimits
}

type ServerFacts = Pick<Facts, 'now' | 'random' | 'uuid' | 'version'>

/** One client's session: its database, variables and transaction. */
export class Session implements Scope {
  readonly #data: Data
  readonly #login: Login
  readonly #serverFacts: () => ServerFacts
  readonly variables: Map<string, string | number | null>
  readonly #own = new Map<string, string | number | null>()
  database = ''
  #lastId = 0
  #affected = 0
  #foundRows: number | undefined = 0
  /** The notes of the last statement, which SHOW WARNINGS lists. */
  readonly #warnings = new Set<string>()
  readonly #limits: StatementLimits
  readonly writes = new TransactionWrites()
  /** Whether a transaction is open, after START TRANSACTION or a write with autocommit off. */
  #isOpen = false
  /** Whether the underlying SQLite transaction has begun. */
  #hasBegun = false
  readonly #changed = new Set<string>()

  constructor(
    data: Data,
    login: Login,
    serverFacts: () => ServerFacts,
    variables: ReadonlyMap<string, string | number | null>,
  ) {
    this.#data = data
    this.#login = login
    this.#limits = {
      ...login.limits,
      ignored: (feature, instead) => {
        const text = login.limits.ignored(feature, instead)
        this.#warnings.add(text)
        return text
      },
    }
    this.#serverFacts = serverFacts
    this.variables = new Map([...variables, ['pseudo_thread_id', login.id]])
  }

  get isInTransaction(): boolean {
    return this.#isOpen
  }

  get isAutocommit(): boolean {
    return Number(this.variables.get('autocommit')) === 1
  }

  variable(name: string): string | number | null {
    if (!name.startsWith('@@')) return this.#own.get(name.slice(1).toLowerCase()) ?? null
    const plain = name.replace(/^@@(?:global\.|session\.|local\.)?/i, '').toLowerCase()
    const value = this.variables.get(plain)
    if (value === undefined) throw new MysqlError(1193, 'HY000', `Unknown system variable '${plain}'`)
    return value === 'ON' ? 1 : value === 'OFF' ? 0 : value
  }

  schema(name: string | undefined): string {
    const wanted = name ?? this.database
    if (wanted === '') throw new MysqlError(1046, '3D000', 'No database selected')
    const found = [...this.#data.main.schemas.keys(), ...systemDatabases].find(
      (each) => each === wanted || (each.toLowerCase() === wanted.toLowerCase() && systemDatabases.includes(each)),
    )
    if (found === undefined) throw new MysqlError(1049, '42000', `Unknown database '${wanted}'`)
    if (!this.#data.accounts.mayUse(this.#login.account, found))
      throw new MysqlError(
        1044,
        '42000',
        `Access denied for user '${this.#login.account.user}'@'${this.#login.account.host}' to database '${found}'`,
      )
    return found
  }

  use(database: string): void {
    this.database = this.schema(database)
  }

  /** Returns the result columns of a prepared statement without executing it. */
  describe(source: string): Pick<Outcome, 'columns'> {
    const tokens = tokensOf(source)
    if (!/^(?:SELECT|WITH)$/.test(tokens[0]?.upper ?? '')) return {}
    this.#enter()
    const connection = this.#data.readable(this)
    try {
      return typed(connection.columnsOf(this.#selection(source, tokens).sql), [])
    } catch (error) {
      throw mysqlErrorOf(error, { source, database: this.database, old: this.#isOld, connection, limits: this.#limits })
    }
  }

  get #isOld(): boolean {
    return /^5|maria/i.test(this.#serverFacts().version)
  }

  #enter(): void {
    const { account, address, id } = this.#login
    this.#data.caller = {
      ...this.#serverFacts(),
      user: `${account.user}@${address === '127.0.0.1' ? 'localhost' : address}`,
      database: this.database,
      connection: id,
      lastId: this.#lastId,
      affected: this.#affected,
      foundRows: this.#foundRows,
      limits: this.#limits,
    }
  }

  /** Runs one statement, binding `values` to its `?` placeholders. Throws MysqlError. */
  async run(source: string, values: readonly (string | number | null)[] = []): Promise<Outcome> {
    let parameter = 0
    const tokens = tokensOf(source).map((token): Token => {
      if (token.kind !== 'parameter') return token
      const value = values[parameter++] ?? null
      return value === null
        ? { ...token, kind: 'word', text: 'NULL', upper: 'NULL' }
        : { ...token, kind: typeof value === 'number' ? 'number' : 'text', text: String(value) }
    })
    while (tokens.at(-1)?.text === ';') tokens.pop()
    if (tokens.length === 0) {
      // A statement that contains only a comment succeeds and does nothing.
      if (/--|#|\/\*/.test(source)) return done()
      throw new MysqlError(1065, '42000', 'Query was empty')
    }
    const has = (word: string): boolean => tokens.some(({ upper }) => upper === word)
    if (tokens[0]!.upper === 'SHOW' && tokens[1]?.upper === 'WARNINGS') return this.#showWarnings()
    this.#warnings.clear()
    checkStatement(tokens, this.#limits, this.#login.account.isSuper)
    const reader = new TokenReader(source, tokens)
    const about: ErrorContext & { change?: Change } = {
      limits: this.#limits,
      source,
      database: this.database,
      old: this.#isOld,
      connection: this.#data.main,
    }
    try {
      this.#enter()
      const outcome = await this.#dispatch(reader, (change) => (about.change = change))
      this.#affected = outcome.rows?.length ?? outcome.affected
      if (outcome.rows) this.#foundRows = has('SQL_CALC_FOUND_ROWS') && has('LIMIT') ? undefined : outcome.rows.length
      return { ...outcome, warnings: this.#warnings.size }
    } catch (error) {
      throw mysqlErrorOf(error, about)
    }
  }

  #showWarnings(): Outcome {
    const columns = ['Level', 'Code', 'Message'].map((name) => ({ name, type: undefined, table: '', schema: '' }))
    return {
      ...typed(
        columns,
        [...this.#warnings].map((text) => ['Note', 1235, text]),
      ),
      ...done(),
    }
  }

  async #dispatch(reader: TokenReader, note: (change: Change) => void): Promise<Outcome> {
    const verb = reader.next!.upper
    const second = reader.tokens[reader.at + 1]?.upper ?? ''
    switch (verb) {
      case 'SELECT':
      case 'WITH':
      case 'VALUES':
      case '(':
        return this.#select(reader)
      case 'INSERT':
      case 'REPLACE':
        return this.#change(insertion(reader, this, this.#find), note, true)
      case 'UPDATE':
        return this.#change(update(reader, this, this.#find), note, false)
      case 'DELETE':
        return this.#change(deletion(reader, this, this.#find), note, false)
      case 'SHOW':
      case 'DESCRIBE':
      case 'DESC':
      case 'EXPLAIN': {
        if (second === 'SELECT') {
          reader.at++
          const { sql } = this.#selection(reader.source, reader.tokens.slice(reader.at))
          const found = this.#data.readable(this).query(`EXPLAIN QUERY PLAN ${sql}`)
          return {
            ...typed(
              [{ name: 'EXPLAIN', type: 'varchar(255)', table: '', schema: '' }],
              found.rows.map((row) => [row[3] ?? null]),
            ),
            ...done(),
          }
        }
        const { titles, rows } = show(reader, {
          connection: this.#data.readable(this),
          accounts: this.#data.accounts,
          account: this.#login.account,
          database: this.database,
          variables: this.variables,
          schema: (name) => this.schema(name),
          now: this.#serverFacts().now,
        })
        return {
          ...typed(
            titles.map((name) => ({ name, type: undefined, table: '', schema: '' })),
            rows,
          ),
          ...done(),
        }
      }
      case 'USE':
        reader.at++
        this.use(reader.name())
        return done()
      case 'SET':
        return this.#set(reader)
      case 'BEGIN':
      case 'START':
        this.#commit()
        this.#isOpen = true
        return done()
      case 'COMMIT':
        this.#commit()
        return done()
      case 'ROLLBACK': {
        const to = reader.tokens.findIndex(({ upper }) => upper === 'TO')
        if (to < 0) this.rollback()
        else {
          const { text } = reader.tokens.at(-1)!
          this.#savepoint(`ROLLBACK TO ${quoted(text)}`, text)
          this.writes.rollBackTo(text.toUpperCase())
        }
        return done()
      }
      case 'SAVEPOINT':
        if (this.#isOpen) await this.#begin()
        if (this.#hasBegun) this.#data.main.run(`SAVEPOINT ${quoted(reader.tokens.at(-1)!.text)}`)
        this.writes.save(reader.tokens.at(-1)!.text.toUpperCase())
        return done()
      case 'RELEASE':
        this.#savepoint(`RELEASE ${quoted(reader.tokens.at(-1)!.text)}`, reader.tokens.at(-1)!.text)
        return done()
      case 'CREATE':
      case 'DROP':
      case 'ALTER':
      case 'TRUNCATE':
      case 'RENAME':
      case 'GRANT':
      case 'REVOKE':
        return this.#define(reader)
      case 'DO':
        return {
          ...(await this.#select(
            new TokenReader(reader.source, [
              { ...reader.next!, upper: 'SELECT', text: 'SELECT' },
              ...reader.tokens.slice(1),
            ]),
          )),
          ...{ columns: undefined, rows: undefined },
        } as Outcome
      case 'FLUSH':
      case 'LOCK':
      case 'UNLOCK':
        return done()
      case 'ANALYZE':
      case 'OPTIMIZE':
      case 'CHECK': {
        reader.at += 2
        const { schema, name } = reader.place()
        return {
          ...typed(
            ['Table', 'Op', 'Msg_type', 'Msg_text'].map((title) => ({
              name: title,
              type: undefined,
              table: '',
              schema: '',
            })),
            [[`${this.schema(schema)}.${name}`, verb.toLowerCase(), 'status', 'OK']],
          ),
          ...done(),
        }
      }
      default:
        throw reader.error()
    }
  }

  #savepoint(statement: string, name: string): void {
    try {
      if (!this.#hasBegun) throw new Error()
      this.#data.main.run(statement)
    } catch {
      throw new MysqlError(1305, '42000', `SAVEPOINT ${name} does not exist`)
    }
  }

  readonly #find = (schema: string, name: string): TableDefinition => {
    const table = this.#data.main.schemas.get(schema)?.get(name)
    if (!table) throw new MysqlError(1146, '42S02', `Table '${schema}.${name}' doesn't exist`)
    return table
  }

  /** Translates a query to SQLite. As in MySQL, a computed column is named after the text of its expression. */
  #selection(
    source: string,
    tokens: readonly Token[],
  ): { readonly sql: string; readonly hints: ReadonlyMap<string, Hint> } {
    const hints = new Map<string, Hint>()
    let depth = 0
    const first = tokens.findIndex((token) => {
      if (token.kind === 'symbol') depth += token.text === '(' ? 1 : token.text === ')' ? -1 : 0
      return depth === 0 && token.upper === 'SELECT'
    })
    if (first < 0) return { sql: render(source, tokens, this), hints }
    let start = first + 1
    while (
      ['DISTINCT', 'ALL', 'DISTINCTROW', 'SQL_CALC_FOUND_ROWS', 'SQL_NO_CACHE', 'HIGH_PRIORITY'].includes(
        tokens[start]?.upper ?? '',
      )
    )
      start++
    let end = start
    for (depth = 0; end < tokens.length; end++) {
      const { kind, text, upper } = tokens[end]!
      if (kind === 'symbol') depth += text === '(' ? 1 : text === ')' ? -1 : 0
      if (
        depth < 0 ||
        (depth === 0 &&
          ['FROM', 'WHERE', 'LIMIT', 'ORDER', 'UNION', 'GROUP', 'HAVING', 'FOR', 'INTO'].includes(upper) &&
          kind === 'word')
      )
        break
    }
    const items = splitAt(tokens.slice(start, end), ',').flatMap((item, at) => {
      const last = item.at(-1)
      const comma: Token[] =
        at === 0
          ? []
          : [{ kind: 'symbol', text: ',', upper: ',', start: item[0]?.start ?? 0, end: item[0]?.start ?? 0 }]
      if (!last || last.text === '*') return [...comma, ...item]
      const before = item.at(-2)
      const isNamed =
        item.length > 1 &&
        last.kind !== 'symbol' &&
        (before!.upper === 'AS' || !item.some(({ upper }) => upper === 'INTERVAL')) &&
        (before!.upper === 'AS' ||
          ((last.kind === 'word' || last.kind === 'name' || last.kind === 'text') &&
            last.upper !== 'END' &&
            last.upper !== 'NULL' &&
            (before!.kind !== 'symbol' || before!.text === ')') &&
            !/^(?:IS|NOT|LIKE|IN|AND|OR|DIV|MOD|DISTINCT|COLLATE|BINARY|INTERVAL|REGEXP|RLIKE|BETWEEN|THEN|ELSE|XOR)$/.test(
              before!.upper,
            )))
      const expression = isNamed ? item.slice(0, before!.upper === 'AS' ? -2 : -1) : item
      const isPlain =
        expression.every((token, index) =>
          index % 2 === 0 ? token.kind === 'word' || token.kind === 'name' : token.text === '.',
        ) && !/^(?:NULL|TRUE|FALSE|CURRENT_\w+)$/.test(expression[0]!.upper)
      const title = isNamed
        ? last.text
        : last.upper === 'NULL' && item.length === 1
          ? 'NULL'
          : source.slice(item[0]!.start, last.end)
      if (/^(?:NOW|CURRENT_TIMESTAMP|SYSDATE|UTC_TIMESTAMP)$/.test(expression[0]!.upper) && expression.length <= 3)
        hints.set(title, 'datetime')
      else if (!isPlain) {
        const scale = scaleOf(expression, (column) => this.#typeOf(column, tokens))
        if (scale !== undefined) hints.set(title, scale)
      }
      if (isPlain && !isNamed) return [...comma, ...item]
      return [
        ...comma,
        ...expression,
        { kind: 'word', text: 'AS', upper: 'AS', start: last.start, end: last.end },
        {
          kind: 'name',
          text: title === '' ? ' ' : last.kind === 'text' && expression.length === 1 && !isNamed ? last.text : title,
          upper: '',
          start: last.start,
          end: last.end,
        },
      ] as Token[]
    })
    return { sql: render(source, [...tokens.slice(0, start), ...items, ...tokens.slice(end)], this), hints }
  }

  /** Looks up a column's type in the tables that a statement mentions. */
  #typeOf(column: string, tokens: readonly Token[]): string | undefined {
    for (const tables of this.#data.main.schemas.values()) {
      for (const { text, kind } of tokens) {
        const found =
          kind === 'word' || kind === 'name'
            ? tables.get(text)?.columns.find(({ name }) => name.toLowerCase() === column.toLowerCase())
            : undefined
        if (found) return found.type
      }
    }
    return undefined
  }

  async #select(reader: TokenReader): Promise<Outcome> {
    const isLocking = reader.tokens.some(
      ({ upper }, at) => upper === 'FOR' && reader.tokens[at + 1]?.upper === 'UPDATE',
    )
    if (isLocking && this.#isOpen) await this.#begin()
    const connection = this.#data.readable(this)
    if (/information_schema/i.test(reader.source) || this.database === 'information_schema') describeAll(connection)
    const { sql, hints } = this.#selection(reader.source, reader.tokens)
    this.#enter()
    const { columns, rows } = connection.query(sql)
    return { ...typed(columns, rows, hints), ...done() }
  }

  async #begin(): Promise<void> {
    await this.#data.own(this)
    this.#enter()
    if (this.#hasBegun) return
    this.#data.main.run('BEGIN')
    this.#hasBegun = true
  }

  async #change(change: Change, note: (change: Change) => void, isInsertion: boolean): Promise<Outcome> {
    note(change)
    if (!this.isAutocommit) this.#isOpen = true
    if (this.#isOpen) await this.#begin()
    else await this.#data.own(this)
    this.#enter()
    const { main } = this.#data
    const replaces = isInsertion && /^REPLACE| ON CONFLICT /.test(change.sql)
    const size = (): number =>
      Number(main.query(`SELECT count(*) FROM ${quoted(change.schema)}.${quoted(change.table)}`).rows[0]![0])
    try {
      const before = replaces ? size() : 0
      const found = main.query(change.sql)
      this.#changed.add(change.schema)
      const changes = main.changes
      // REPLACE counts a replaced row twice: once for the delete and once for the insert.
      const affected = replaces ? 2 * changes - (size() - before) : changes
      const counts =
        isInsertion &&
        affected > 0 &&
        this.#find(change.schema, change.table).columns.some(({ increments }) => increments)
      // After a multi-row insert, LAST_INSERT_ID() is the ID of the first row.
      if (counts) this.#lastId = main.lastId - changes + 1
      if (found.columns.length > 0) return { ...typed(found.columns, found.rows), ...done(affected) }
      const info = isInsertion
        ? changes > 1
          ? `Records: ${changes}  Duplicates: 0  Warnings: 0`
          : ''
        : change.sql.startsWith('UPDATE')
          ? `Rows matched: ${affected}  Changed: ${affected}  Warnings: 0`
          : ''
      return done(affected, counts ? this.#lastId : 0, info)
    } finally {
      if (!this.#isOpen) this.#settle()
    }
  }

  /** Writes the changed databases to disk and releases the write lock. */
  #settle(): void {
    if (this.#changed.size > 0) this.#data.keep(this.#changed)
    this.#changed.clear()
    this.#data.release(this)
  }

  #commit(): void {
    if (this.#hasBegun) this.#data.main.run('COMMIT')
    this.writes.commit()
    this.#hasBegun = this.#isOpen = false
    this.#settle()
  }

  rollback(): void {
    if (this.#hasBegun) this.#data.main.run('ROLLBACK')
    this.writes.rollBack()
    this.#hasBegun = this.#isOpen = false
    this.#changed.clear()
    this.#data.release(this)
  }

  #set(reader: TokenReader): Outcome {
    reader.at++
    if (
      reader.take('NAMES') ||
      reader.take('CHARACTER') ||
      reader.take('TRANSACTION') ||
      reader.is('SESSION', 'TRANSACTION') ||
      reader.is('GLOBAL', 'TRANSACTION')
    )
      return done()
    if (reader.take('PASSWORD')) throw reader.error()
    for (const part of splitAt(reader.tokens.slice(reader.at), ',')) {
      const equals = part.findIndex(({ text }) => text === '=' || text === ':=')
      const name = part[equals - 1]
      if (equals < 1 || !name) throw reader.error()
      const value = part.slice(equals + 1)
      const isWord =
        value.length === 1 && value[0]!.kind === 'word' && !['NULL', 'TRUE', 'FALSE'].includes(value[0]!.upper)
      const [found] = isWord
        ? [[value[0]!.text]]
        : this.#data.main.query(`SELECT ${render(reader.source, value, this)}`).rows
      const result = (found![0] ?? null) as string | number | null
      if (name.kind === 'variable' && !name.text.startsWith('@@'))
        this.#own.set(name.text.slice(1).toLowerCase(), result)
      else {
        const plain = name.text.replace(/^@@(?:\w+\.)?/, '').toLowerCase()
        if (!this.variables.has(plain)) throw new MysqlError(1193, 'HY000', `Unknown system variable '${plain}'`)
        const isOn = /^(?:on|true|1)$/i.test(String(result))
        if (plain === 'autocommit' && isOn) this.#commit()
        if (plain === 'foreign_key_checks') this.#data.main.run(`PRAGMA foreign_keys = ${isOn ? 'ON' : 'OFF'}`)
        this.variables.set(plain, plain === 'autocommit' || plain === 'foreign_key_checks' ? Number(isOn) : result)
      }
    }
    return done()
  }

  /** Runs a DDL statement. As in MySQL, it commits any open transaction and is then committed itself. */
  async #define(reader: TokenReader): Promise<Outcome> {
    this.#commit()
    await this.#data.own(this)
    this.#enter()
    try {
      return this.#redefine(reader)
    } finally {
      this.#settle()
    }
  }

  #redefine(reader: TokenReader): Outcome {
    const { main } = this.#data
    const { source } = reader
    const verb = reader.next!.upper
    const target = reader.tokens[reader.at + 1]?.upper ?? ''
    if (verb === 'GRANT' || verb === 'REVOKE' || target === 'USER' || target === 'ROLE') {
      if (!this.#login.account.isSuper)
        throw new MysqlError(
          1227,
          '42000',
          'Access denied; you need (at least one of) the CREATE USER privilege(s) for this operation',
        )
      this.#data.accounts.run(reader)
      this.#changed.add('mysql')
      return done()
    }
    reader.at++
    const text = (tokens: readonly Token[]): string => render(source, tokens, this)
    if (verb === 'TRUNCATE') {
      reader.take('TABLE')
      const { schema, name } = this.#place(reader)
      this.#find(schema, name)
      main.run(`DELETE FROM ${quoted(schema)}.${quoted(name)}`)
      return done()
    }
    if (verb === 'RENAME') {
      reader.expect('TABLE')
      do {
        const { schema, name } = this.#place(reader)
        reader.expect('TO')
        this.#replace(schema, name, this.#find(schema, name), reader.place().name, new Map())
      } while (reader.take(','))
      return done()
    }
    if (reader.take('DATABASE') || reader.take('SCHEMA')) return this.#database(reader, verb)
    if (verb === 'ALTER') {
      reader.expect('TABLE')
      const { schema, name } = this.#place(reader)
      const {
        table,
        renamed,
        name: next,
      } = alterTable(source, reader.tokens.slice(reader.at), this.#find(schema, name), name, text)
      this.#replace(schema, name, table, next, renamed)
      return done(0, 0, 'Records: 0  Duplicates: 0  Warnings: 0')
    }
    if (verb === 'CREATE') {
      const replaces = reader.take('OR', 'REPLACE')
      if (reader.take('VIEW')) {
        const { schema, name } = this.#place(reader)
        reader.expect('AS')
        if (replaces && main.schemas.get(schema)!.has(name)) main.dropTable(schema, name)
        main.run(
          `CREATE VIEW ${quoted(schema)}.${quoted(name)} AS ${this.#selection(source, reader.tokens.slice(reader.at)).sql}`,
        )
        main.note(schema, name, nothing)
        return done()
      }
      const isUnique = reader.take('UNIQUE')
      if (isUnique || reader.is('INDEX') || reader.is('FULLTEXT')) {
        reader.take('FULLTEXT')
        reader.expect('INDEX')
        const key = reader.name()
        reader.expect('ON')
        const { schema, name } = this.#place(reader)
        const table = this.#find(schema, name)
        if (table.keys.some((each) => each.name === key))
          throw new MysqlError(1061, '42000', `Duplicate key name '${key}'`)
        this.#replace(
          schema,
          name,
          {
            ...table,
            keys: [...table.keys, { name: key, columns: reader.names(), kind: isUnique ? 'unique' : 'plain' }],
          },
          name,
          new Map(),
        )
        return done()
      }
      reader.take('TEMPORARY')
      reader.expect('TABLE')
      const unless = reader.take('IF', 'NOT', 'EXISTS')
      const { schema, name } = this.#place(reader)
      if (main.schemas.get(schema)!.has(name)) {
        if (unless) return done()
        throw new MysqlError(1050, '42S01', `Table '${name}' already exists`)
      }
      if (reader.take('LIKE')) {
        const model = this.#place(reader)
        main.createTable(schema, name, this.#find(model.schema, model.name))
        return done()
      }
      const definition = reader.is('(') ? readTable(source, reader.group(), name, text) : nothing
      const query = reader.tokens.findIndex(({ upper }, at) => at >= reader.at && upper === 'SELECT')
      if (query < 0) {
        if (definition.columns.length === 0) throw new MysqlError(1113, '42000', 'A table must have at least 1 column')
        main.createTable(schema, name, definition)
        return done()
      }
      const { sql } = this.#selection(source, reader.tokens.slice(query))
      const columns = main.columnsOf(sql).map((column) => ({
        name: column.name,
        type: column.type ?? 'text',
        notNull: false,
        standard: undefined,
        isExpression: false,
        increments: false,
        followsTime: false,
        comment: '',
      }))
      main.createTable(schema, name, definition.columns.length > 0 ? definition : { ...nothing, columns })
      main.run(
        `INSERT INTO ${quoted(schema)}.${quoted(name)} (${columns.map((column) => quoted(column.name)).join(', ')}) ${sql}`,
      )
      return done(main.changes, 0, `Records: ${main.changes}  Duplicates: 0  Warnings: 0`)
    }
    if (verb === 'DROP' && reader.take('INDEX')) {
      const key = reader.name()
      reader.expect('ON')
      const { schema, name } = this.#place(reader)
      const table = this.#find(schema, name)
      if (!table.keys.some((each) => each.name === key))
        throw new MysqlError(1091, '42000', `Can't DROP '${key}'; check that column/key exists`)
      this.#replace(schema, name, { ...table, keys: table.keys.filter((each) => each.name !== key) }, name, new Map())
      return done()
    }
    reader.take('TEMPORARY')
    if (!reader.take('TABLE') && !reader.take('TABLES') && !reader.take('VIEW')) throw reader.error()
    const missing = reader.take('IF', 'EXISTS')
    const unknown: string[] = []
    do {
      const { schema, name } = this.#place(reader)
      if (main.schemas.get(schema)!.has(name)) main.dropTable(schema, name)
      else unknown.push(`${schema}.${name}`)
    } while (reader.take(','))
    if (unknown.length > 0 && !missing) throw new MysqlError(1051, '42S02', `Unknown table '${unknown.join(',')}'`)
    return done()
  }

  #place(reader: TokenReader): { readonly schema: string; readonly name: string } {
    const { schema, name } = reader.place()
    const place = this.schema(schema)
    if (place === 'information_schema' || !this.#data.main.schemas.has(place))
      throw new MysqlError(
        1044,
        '42000',
        `Access denied for user '${this.#login.account.user}'@'${this.#login.account.host}' to database '${place}'`,
      )
    this.#changed.add(place)
    return { schema: place, name }
  }

  /** Rebuilds a table with a new definition and copies its rows over. */
  #replace(
    schema: string,
    name: string,
    table: TableDefinition,
    next: string,
    renamed: ReadonlyMap<string, string>,
  ): void {
    const { main } = this.#data
    const before = this.#find(schema, name)
    if (next !== name && main.schemas.get(schema)!.has(next))
      throw new MysqlError(1050, '42S01', `Table '${next}' already exists`)
    const place = quoted(schema)
    main.run('PRAGMA foreign_keys = OFF')
    main.run('PRAGMA legacy_alter_table = ON')
    main.run('BEGIN')
    try {
      main.run(`ALTER TABLE ${place}.${quoted(name)} RENAME TO "#old"`)
      for (const key of before.keys)
        if (key.kind === 'plain') main.run(`DROP INDEX ${place}.${quoted(`${name}#${key.name}`)}`)
      main.createTable(schema, next, table)
      const kept = table.columns
        .map((column) => ({ column, from: renamed.get(column.name) ?? column.name }))
        .filter(({ from }) => before.columns.some((each) => each.name === from))
      const list = (names: readonly string[]): string => names.map(quoted).join(', ')
      main.run(
        `INSERT INTO ${place}.${quoted(next)} (${list(kept.map(({ column }) => column.name))}) SELECT ${list(kept.map(({ from }) => from))} FROM ${place}."#old"`,
      )
      main.run(`DROP TABLE ${place}."#old"`)
      if (next !== name) main.note(schema, name, undefined)
      main.run('COMMIT')
    } catch (error) {
      main.run('ROLLBACK')
      if (next !== name) main.schemas.get(schema)!.delete(next)
      main.schemas.get(schema)!.set(name, before)
      throw error
    } finally {
      main.run('PRAGMA foreign_keys = ON')
    }
  }

  #database(reader: TokenReader, verb: string): Outcome {
    const { main, accounts } = this.#data
    const unless = reader.take('IF', 'NOT', 'EXISTS') || reader.take('IF', 'EXISTS')
    const name = reader.name()
    const exists = main.schemas.has(name) || systemDatabases.includes(name)
    if (verb === 'ALTER') return done()
    if (!accounts.mayUse(this.#login.account, name))
      throw new MysqlError(
        1044,
        '42000',
        `Access denied for user '${this.#login.account.user}'@'${this.#login.account.host}' to database '${name}'`,
      )
    if (verb === 'CREATE') {
      if (exists && !unless) throw new MysqlError(1007, 'HY000', `Can't create database '${name}'; database exists`)
      if (!exists) main.attach(name)
      this.#changed.add(name)
      return done(1)
    }
    if (!exists) {
      if (unless) return done()
      throw new MysqlError(1008, 'HY000', `Can't drop database '${name}'; database doesn't exist`)
    }
    const count = main.schemas.get(name)?.size ?? 0
    main.detach(name)
    if (this.database === name) this.database = ''
    this.#changed.add(name)
    return done(count)
  }
}
