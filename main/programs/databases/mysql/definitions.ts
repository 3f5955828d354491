import { MysqlError } from './mysql-error.ts'
import { literal, quoted, splitAt, TokenReader, type Token } from './tokens.ts'

export interface ColumnDefinition {
  readonly name: string
  /** The column type as MySQL prints it, such as `int unsigned` or `varchar(20)`. */
  readonly type: string
  readonly notNull: boolean
  /** The DEFAULT value, if any. If `isExpression` is set, it is a number or function call and is not quoted. */
  readonly standard: string | undefined
  readonly isExpression: boolean
  readonly increments: boolean
  /** Whether the column has `ON UPDATE CURRENT_TIMESTAMP`. */
  readonly followsTime: boolean
  readonly comment: string
}

export interface KeyDefinition {
  readonly name: string
  readonly columns: readonly string[]
  readonly kind: 'primary' | 'unique' | 'plain'
}

export interface ForeignKey {
  readonly name: string
  readonly columns: readonly string[]
  readonly table: string
  readonly references: readonly string[]
  /** The referential actions, such as `ON DELETE CASCADE`. */
  readonly actions: string
}

export interface TableDefinition {
  readonly columns: readonly ColumnDefinition[]
  readonly keys: readonly KeyDefinition[]
  readonly foreignKeys: readonly ForeignKey[]
  /** CHECK constraints, with conditions in a form that SQLite accepts. */
  readonly checks: readonly { readonly name: string; readonly condition: string }[]
}

export const nothing: TableDefinition = { columns: [], keys: [], foreignKeys: [], checks: [] }

const typeNames: Readonly<Record<string, string>> = {
  INTEGER: 'int',
  DEC: 'decimal',
  NUMERIC: 'decimal',
  FIXED: 'decimal',
  BOOL: 'tinyint(1)',
  BOOLEAN: 'tinyint(1)',
  REAL: 'double',
  SERIAL: 'bigint unsigned',
  'CHARACTER VARYING': 'varchar',
  CHARACTER: 'char',
  INT4: 'int',
  INT8: 'bigint',
}

function readType(reader: TokenReader): string {
  const first = reader.name().toUpperCase()
  if (first === 'DOUBLE') reader.take('PRECISION')
  if (first === 'CHARACTER') reader.take('VARYING')
  let type = typeNames[first] ?? first.toLowerCase()
  if (reader.is('(')) {
    const inside = reader
      .group()
      .map(({ kind, text }) => (kind === 'text' ? literal(text) : text))
      .join('')
    // Drop integer display widths except in `tinyint(1)`, as newer MySQL versions do. They do not affect the range.
    if (!/^(?:tinyint|smallint|mediumint|int|bigint)$/.test(type) || (type === 'tinyint' && inside === '1'))
      type += `(${inside})`
  } else if (type === 'decimal') type += '(10,0)'
  else if (type === 'char' || type === 'binary' || type === 'bit') type += '(1)'
  for (;;) {
    if (reader.take('UNSIGNED')) type += ' unsigned'
    else if (reader.take('ZEROFILL')) type += ' zerofill'
    else if (reader.take('CHARACTER', 'SET') || reader.take('CHARSET') || reader.take('COLLATE')) reader.at++
    else if (!reader.take('SIGNED') && !reader.take('BINARY')) return type
  }
}

/** Parses a column definition, including any keys declared inline with it. */
function readColumn(
  reader: TokenReader,
  name: string,
  render: (tokens: readonly Token[]) => string,
): { readonly column: ColumnDefinition; readonly part: Partial<TableDefinition> } {
  const isSerial = reader.is('SERIAL')
  const column = {
    name,
    type: readType(reader),
    notNull: isSerial,
    standard: undefined as string | undefined,
    isExpression: false,
    increments: isSerial,
    followsTime: false,
    comment: '',
  }
  const keys: KeyDefinition[] = isSerial ? [{ name, columns: [name], kind: 'unique' }] : []
  const foreignKeys: ForeignKey[] = []
  const checks: { name: string; condition: string }[] = []
  const skipBrackets = (): void => void (reader.is('(') && reader.group())
  while (!reader.isDone && !reader.is(',') && !reader.is('FIRST') && !reader.is('AFTER')) {
    if (reader.take('NOT', 'NULL')) column.notNull = true
    else if (reader.take('NULL')) column.notNull = false
    else if (reader.take('PRIMARY', 'KEY')) {
      keys.push({ name: 'PRIMARY', columns: [name], kind: 'primary' })
      column.notNull = true
    } else if (reader.take('UNIQUE')) {
      reader.take('KEY')
      keys.push({ name, columns: [name], kind: 'unique' })
    } else if (reader.take('AUTO_INCREMENT')) column.increments = true
    else if (reader.take('COMMENT')) column.comment = reader.name()
    else if (reader.take('DEFAULT')) {
      const value = reader.next
      column.isExpression = value?.kind !== 'text'
      if (reader.is('(')) column.standard = `(${render(reader.group())})`
      else {
        reader.at++
        const sign = value?.text === '-' ? `-${reader.tokens[reader.at++]?.text}` : undefined
        column.standard = value?.upper === 'NULL' ? undefined : (sign ?? value?.text)
        skipBrackets()
      }
    } else if (reader.take('ON', 'UPDATE')) {
      column.followsTime = true
      reader.at++
      skipBrackets()
    } else if (reader.take('CHECK')) checks.push({ name: '', condition: render(reader.group()) })
    else if (reader.take('REFERENCES')) foreignKeys.push(readReferences(reader, '', [name]))
    else reader.at++
  }
  return { column, part: { keys, foreignKeys, checks } }
}

function readReferences(reader: TokenReader, name: string, columns: readonly string[]): ForeignKey {
  const table = reader.place().name
  const references = reader.is('(') ? reader.names() : []
  const actions: string[] = []
  while (reader.take('ON')) {
    const event = reader.name().toUpperCase()
    const action = reader.name().toUpperCase()
    actions.push(`ON ${event} ${action}${action === 'SET' || action === 'NO' ? ` ${reader.name().toUpperCase()}` : ''}`)
  }
  return { name, columns, table, references, actions: actions.join(' ') }
}

/** Parses a key or constraint in a table definition. Returns undefined if the next item is a column. */
function readConstraint(
  reader: TokenReader,
  render: (tokens: readonly Token[]) => string,
): Partial<TableDefinition> | undefined {
  const start = reader.at
  let name = ''
  if (
    reader.take('CONSTRAINT') &&
    !reader.is('PRIMARY') &&
    !reader.is('UNIQUE') &&
    !reader.is('FOREIGN') &&
    !reader.is('CHECK')
  )
    name = reader.name()
  const key = (kind: KeyDefinition['kind']): Partial<TableDefinition> => {
    if (!reader.take('KEY')) reader.take('INDEX')
    if (!reader.is('(') && !reader.is('USING')) name = reader.name()
    if (reader.take('USING')) reader.at++
    const columns = reader.names()
    return { keys: [{ name: kind === 'primary' ? 'PRIMARY' : name || columns[0]!, columns, kind }] }
  }
  if (reader.is('PRIMARY')) {
    reader.at++
    return key('primary')
  }
  if (reader.take('UNIQUE')) return key('unique')
  if (reader.take('FULLTEXT') || reader.take('SPATIAL')) return key('plain')
  if (reader.take('FOREIGN', 'KEY')) {
    if (!reader.is('(')) name ||= reader.name()
    const columns = reader.names()
    reader.expect('REFERENCES')
    return { foreignKeys: [readReferences(reader, name, columns)] }
  }
  if (reader.take('CHECK')) return { checks: [{ name, condition: render(reader.group()) }] }
  if ((reader.is('KEY') || reader.is('INDEX')) && reader.next?.kind === 'word') return key('plain')
  reader.at = start
  return undefined
}

/** Merges columns, keys and constraints into a table definition, generating missing names as MySQL does. */
function withPart(table: TableDefinition, part: Partial<TableDefinition>, tableName: string): TableDefinition {
  const keys = [...table.keys]
  for (const key of part.keys ?? []) {
    let name = key.name
    for (let count = 2; keys.some((each) => each.name === name); count++) {
      if (key.kind === 'primary') throw new MysqlError(1068, '42000', 'Multiple primary key defined')
      name = `${key.name}_${count}`
    }
    keys.push({ ...key, name })
  }
  const foreignKeys = [...table.foreignKeys]
  for (const key of part.foreignKeys ?? [])
    foreignKeys.push({ ...key, name: key.name || `${tableName}_ibfk_${foreignKeys.length + 1}` })
  const checks = [...table.checks]
  for (const check of part.checks ?? [])
    checks.push({ ...check, name: check.name || `${tableName}_chk_${checks.length + 1}` })
  return { columns: [...table.columns, ...(part.columns ?? [])], keys, foreignKeys, checks }
}

export function readTable(
  source: string,
  body: readonly Token[],
  tableName: string,
  render: (tokens: readonly Token[]) => string,
): TableDefinition {
  let table = nothing
  for (const part of splitAt(body, ',')) {
    const reader = new TokenReader(source, part)
    const constraint = readConstraint(reader, render)
    if (constraint) table = withPart(table, constraint, tableName)
    else {
      const { column, part: beside } = readColumn(reader, reader.name(), render)
      if (table.columns.some(({ name }) => name.toLowerCase() === column.name.toLowerCase()))
        throw new MysqlError(1060, '42S21', `Duplicate column name '${column.name}'`)
      table = withPart(table, { ...beside, columns: [column] }, tableName)
    }
  }
  return table
}

/** Applies ALTER TABLE to a table definition. `renamed` maps new column names to old ones. */
export function alterTable(
  source: string,
  changes: readonly Token[],
  before: TableDefinition,
  tableName: string,
  render: (tokens: readonly Token[]) => string,
): { readonly table: TableDefinition; readonly renamed: ReadonlyMap<string, string>; readonly name: string } {
  let table = before
  let newName = tableName
  const renamed = new Map<string, string>()
  const indexOf = (name: string): number => {
    const at = table.columns.findIndex((column) => column.name.toLowerCase() === name.toLowerCase())
    if (at < 0) throw new MysqlError(1054, '42S22', `Unknown column '${name}' in '${tableName}'`)
    return at
  }
  const put = (reader: TokenReader, column: ColumnDefinition, at: number): void => {
    const columns = [...table.columns]
    let place = at
    if (reader.take('FIRST')) place = 0
    else if (reader.take('AFTER')) place = indexOf(reader.name()) + 1
    columns.splice(place, 0, column)
    table = { ...table, columns }
  }
  const rename = (from: string, to: string): void => {
    const other = (name: string): string => (name.toLowerCase() === from.toLowerCase() ? to : name)
    renamed.set(to, from)
    table = {
      ...table,
      columns: table.columns.map((column) => ({ ...column, name: other(column.name) })),
      keys: table.keys.map((key) => ({ ...key, columns: key.columns.map(other) })),
      foreignKeys: table.foreignKeys.map((key) => ({ ...key, columns: key.columns.map(other) })),
    }
  }
  for (const part of splitAt(changes, ',')) {
    const reader = new TokenReader(source, part)
    if (reader.take('ADD')) {
      const constraint = readConstraint(reader, render)
      if (constraint) {
        table = withPart(table, constraint, tableName)
        continue
      }
      reader.take('COLUMN')
      if (reader.is('(')) {
        const more = readTable(source, reader.group(), tableName, render)
        table = withPart(table, more, tableName)
        continue
      }
      const unless = reader.take('IF', 'NOT', 'EXISTS')
      const name = reader.name()
      if (table.columns.some((column) => column.name.toLowerCase() === name.toLowerCase())) {
        if (unless) continue
        throw new MysqlError(1060, '42S21', `Duplicate column name '${name}'`)
      }
      const { column, part: beside } = readColumn(reader, name, render)
      put(reader, column, table.columns.length)
      table = withPart(table, beside, tableName)
    } else if (reader.take('DROP')) {
      if (reader.take('PRIMARY', 'KEY')) table = { ...table, keys: table.keys.filter(({ kind }) => kind !== 'primary') }
      else if (reader.take('FOREIGN', 'KEY')) dropNamed(reader.name(), 'foreignKeys')
      else if (reader.take('INDEX') || reader.take('KEY')) dropNamed(reader.name(), 'keys')
      else if (reader.take('CONSTRAINT') || reader.take('CHECK')) {
        const name = reader.name()
        dropNamed(
          name,
          table.foreignKeys.some((key) => key.name === name)
            ? 'foreignKeys'
            : table.keys.some((key) => key.name === name)
              ? 'keys'
              : 'checks',
        )
      } else {
        reader.take('COLUMN')
        const missing = reader.take('IF', 'EXISTS')
        const name = reader.name()
        const at = table.columns.findIndex((column) => column.name.toLowerCase() === name.toLowerCase())
        if (at < 0) {
          if (missing) continue
          throw new MysqlError(1091, '42000', `Can't DROP '${name}'; check that column/key exists`)
        }
        const keys = table.keys.map((key) => ({
          ...key,
          columns: key.columns.filter((each) => each.toLowerCase() !== name.toLowerCase()),
        }))
        table = {
          ...table,
          columns: table.columns.filter((_, index) => index !== at),
          keys: keys.filter(({ columns }) => columns.length > 0),
        }
      }
    } else if (reader.take('MODIFY') || reader.take('CHANGE')) {
      const isChange = part[0]!.upper === 'CHANGE'
      reader.take('COLUMN')
      const old = reader.name()
      const at = indexOf(old)
      const name = isChange ? reader.name() : table.columns[at]!.name
      const { column, part: beside } = readColumn(reader, name, render)
      if (name !== table.columns[at]!.name) rename(old, name)
      table = { ...table, columns: table.columns.filter((_, index) => index !== at) }
      put(reader, column, at)
      table = withPart(table, beside, tableName)
    } else if (reader.take('ALTER')) {
      reader.take('COLUMN')
      const at = indexOf(reader.name())
      const set = reader.take('SET', 'DEFAULT')
      const value = set ? reader.next : undefined
      table = {
        ...table,
        columns: table.columns.map((column, index) =>
          index === at
            ? { ...column, standard: value?.text, isExpression: value !== undefined && value.kind !== 'text' }
            : column,
        ),
      }
    } else if (reader.take('RENAME', 'COLUMN')) {
      const from = reader.name()
      indexOf(from)
      reader.expect('TO')
      rename(from, reader.name())
    } else if (reader.take('RENAME', 'INDEX') || reader.take('RENAME', 'KEY')) {
      const from = reader.name()
      reader.expect('TO')
      const to = reader.name()
      table = { ...table, keys: table.keys.map((key) => (key.name === from ? { ...key, name: to } : key)) }
    } else if (reader.take('RENAME')) {
      if (!reader.take('TO')) reader.take('AS')
      newName = reader.place().name
    }
  }
  return { table, renamed, name: newName }

  function dropNamed(name: string, list: 'keys' | 'foreignKeys' | 'checks'): void {
    if (!table[list].some((each) => each.name === name))
      throw new MysqlError(1091, '42000', `Can't DROP '${name}'; check that column/key exists`)
    table = { ...table, [list]: (table[list] as readonly { name: string }[]).filter((each) => each.name !== name) }
  }
}

const whole: Readonly<Record<string, readonly [number, number]>> = {
  tinyint: [-128, 255],
  smallint: [-32768, 65535],
  mediumint: [-8388608, 16777215],
  int: [-2147483648, 4294967295],
}

/** Builds the CHECK constraints that enforce a column's type in SQLite. Each name holds the MySQL error number. */
function checksOf({ name, type }: ColumnDefinition): string[] {
  const column = quoted(name)
  const [, base = '', inside = ''] = /^(\w+)(?:\((.*)\))?/.exec(type) ?? []
  const check = (code: number, condition: string): string =>
    `CONSTRAINT ${quoted(`#${code} ${name}`)} CHECK (${condition})`
  const range = whole[base]
  if (range) {
    const isUnsigned = type.includes('unsigned')
    return [
      check(1366, `typeof(${column}) <> 'text'`),
      check(1264, `${column} BETWEEN ${isUnsigned ? 0 : range[0]} AND ${isUnsigned ? range[1] : (range[1] - 1) / 2}`),
    ]
  }
  if (base === 'bigint' || base === 'decimal' || base === 'float' || base === 'double')
    return [check(1366, `typeof(${column}) <> 'text'`)]
  if (base === 'varchar' || base === 'char') return [check(1406, `length(${column}) <= ${inside}`)]
  if (base === 'enum') return [check(1265, `${column} COLLATE NOCASE IN (${inside})`)]
  if (base === 'datetime' || base === 'timestamp' || base === 'date')
    return [check(1292, `datetime(${column}) IS NOT NULL OR ${column} IS NULL OR ${column} LIKE '0000-00-00%'`)]
  return []
}

export function standardOf(column: ColumnDefinition): string {
  if (column.standard === undefined) return 'NULL'
  if (!column.isExpression) return literal(column.standard)
  return /^(?:current_timestamp|now|localtime)/i.test(column.standard) ? '(now())' : column.standard
}

/** Returns the SQLite statements that create a table and its indexes. */
export function sqliteTable(schema: string, name: string, table: TableDefinition): string[] {
  const counted = table.columns.find(({ increments }) => increments)
  const parts = table.columns.map((column) => {
    if (column === counted) return `${quoted(column.name)} INTEGER PRIMARY KEY AUTOINCREMENT`
    const isText = /^(?:\w*char|\w*text|enum|set)\b/.test(column.type)
    const base = /binary|blob/.test(column.type)
      ? `${column.type} blob`
      : /^(?:enum|set|json|date|time|year)/.test(column.type)
        ? `${/^\w+/.exec(column.type)![0]} text`
        : column.type
    return [
      quoted(column.name),
      quoted(base),
      column.notNull ? 'NOT NULL' : '',
      column.standard === undefined ? '' : `DEFAULT ${standardOf(column)}`,
      isText ? 'COLLATE NOCASE' : '',
      ...checksOf(column),
    ]
      .filter((each) => each !== '')
      .join(' ')
  })
  for (const key of table.keys) {
    const isCounted =
      counted !== undefined && key.columns.length === 1 && key.columns[0]!.toLowerCase() === counted.name.toLowerCase()
    if (key.kind !== 'plain' && !isCounted)
      parts.push(
        `${key.kind === 'primary' && !counted ? 'PRIMARY KEY' : 'UNIQUE'} (${key.columns.map(quoted).join(', ')})`,
      )
  }
  for (const key of table.foreignKeys)
    parts.push(
      `CONSTRAINT ${quoted(key.name)} FOREIGN KEY (${key.columns.map(quoted).join(', ')}) REFERENCES ${quoted(key.table)}${key.references.length > 0 ? ` (${key.references.map(quoted).join(', ')})` : ''} ${key.actions}`,
    )
  for (const check of table.checks) parts.push(`CONSTRAINT ${quoted(check.name)} CHECK (${check.condition})`)
  const place = quoted(schema)
  return [
    `CREATE TABLE ${place}.${quoted(name)} (${parts.join(', ')})`,
    ...table.keys
      .filter(({ kind }) => kind === 'plain')
      .map(
        (key) =>
          `CREATE INDEX ${place}.${quoted(`${name}#${key.name}`)} ON ${quoted(name)} (${key.columns.map(quoted).join(', ')})`,
      ),
  ]
}

/** Formats a table definition as SHOW CREATE TABLE prints it. */
export function createStatement(name: string, table: TableDefinition, next: number): string {
  const tick = (text: string): string => `\`${text.replace(/`/g, '``')}\``
  const list = (columns: readonly string[]): string => columns.map(tick).join(',')
  const lines = table.columns.map((column) => {
    const standard = column.increments
      ? ''
      : column.standard !== undefined
        ? ` DEFAULT ${/^current_timestamp/i.test(column.standard) ? column.standard.toUpperCase() : column.standard.startsWith('(') ? column.standard : literal(column.standard)}`
        : column.notNull || /text|blob|json/.test(column.type)
          ? ''
          : ' DEFAULT NULL'
    return `  ${tick(column.name)} ${column.type}${column.notNull ? ' NOT NULL' : ''}${standard}${column.increments ? ' AUTO_INCREMENT' : ''}${column.followsTime ? ' ON UPDATE CURRENT_TIMESTAMP' : ''}${column.comment === '' ? '' : ` COMMENT ${literal(column.comment)}`}`
  })
  const order = { primary: 0, unique: 1, plain: 2 }
  for (const key of [...table.keys].sort((a, b) => order[a.kind] - order[b.kind]))
    lines.push(
      `  ${key.kind === 'primary' ? 'PRIMARY KEY' : `${key.kind === 'unique' ? 'UNIQUE ' : ''}KEY ${tick(key.name)}`} (${list(key.columns)})`,
    )
  for (const key of table.foreignKeys)
    lines.push(
      `  CONSTRAINT ${tick(key.name)} FOREIGN KEY (${list(key.columns)}) REFERENCES ${tick(key.table)} (${list(key.references)})${key.actions === '' ? '' : ` ${key.actions}`}`,
    )
  for (const check of table.checks) lines.push(`  CONSTRAINT ${tick(check.name)} CHECK ((${check.condition}))`)
  return `CREATE TABLE ${tick(name)} (\n${lines.join(',\n')}\n) ENGINE=InnoDB${next > 1 ? ` AUTO_INCREMENT=${next}` : ''} DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci`
}
