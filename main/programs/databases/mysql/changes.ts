import { standardOf, type TableDefinition } from './definitions.ts'
import { render, type Scope } from './expressions.ts'
import { MysqlError } from './mysql-error.ts'
import { quoted, splitAt, TokenReader, type Token } from './tokens.ts'

/** An INSERT, REPLACE, UPDATE or DELETE statement translated to SQLite. */
export interface Change {
  readonly sql: string
  readonly schema: string
  readonly table: string
  /** For inserts: each row's values by column, used to report the value in a duplicate-key error. */
  readonly rows?: readonly ReadonlyMap<string, string>[]
}

type Find = (schema: string, table: string) => TableDefinition

/** Translates an INSERT or REPLACE statement to SQLite. */
export function insertion(reader: TokenReader, scope: Scope, find: Find): Change {
  const { source } = reader
  const verb = reader.tokens[reader.at++]!.upper
  while (reader.take('LOW_PRIORITY') || reader.take('DELAYED') || reader.take('HIGH_PRIORITY'));
  const ignore = reader.take('IGNORE')
  reader.take('INTO')
  const place = reader.place()
  const schema = scope.schema(place.schema)
  const table = find(schema, place.name)
  const text = (tokens: readonly Token[]): string => render(source, tokens, scope)
  let names = reader.is('(') && reader.tokens[reader.at + 1]?.upper !== 'SELECT' ? reader.names() : undefined
  const columnOf = (name: string): TableDefinition['columns'][number] => {
    const column = table.columns.find((each) => each.name.toLowerCase() === name.toLowerCase())
    if (!column) throw new MysqlError(1054, '42S22', `Unknown column '${name}' in 'field list'`)
    return column
  }
  const rest = reader.tokens.slice(reader.at)
  const duplicate = rest.findIndex((token, at) => token.upper === 'ON' && rest[at + 1]?.upper === 'DUPLICATE')
  const returning = rest.findIndex(({ upper, kind }) => upper === 'RETURNING' && kind === 'word')
  const end = duplicate >= 0 ? duplicate : returning >= 0 ? returning : rest.length
  const body = new TokenReader(source, rest.slice(0, end))
  const rows: Map<string, string>[] = []
  let values: string
  let alias = ''
  if (body.take('SET')) {
    const pairs = splitAt(rest.slice(1, end), ',')
    names = pairs.map((pair) => pair[pair[1]?.text === '.' ? 2 : 0]!.text)
    const each = pairs.map((pair) => text(pair.slice(pair.findIndex((token) => token.text === '=') + 1)))
    rows.push(new Map(names.map((name, at) => [name.toLowerCase(), each[at]!])))
    values = `VALUES (${each.join(', ')})`
  } else if (body.take('VALUES') || body.take('VALUE')) {
    const columns = (names ?? table.columns.map(({ name }) => name)).map(columnOf)
    do {
      body.take('ROW')
      const group = body.group()
      const each = group.length === 0 ? [] : splitAt(group, ',')
      if (each.length !== columns.length && !(each.length === 0 && !names?.length))
        throw new MysqlError(1136, '21S01', `Column count doesn't match value count at row ${rows.length + 1}`)
      rows.push(
        new Map(
          columns.map((column, at) => [
            column.name.toLowerCase(),
            each.length === 0 || (each[at]!.length === 1 && each[at]![0]!.upper === 'DEFAULT')
              ? standardOf(column)
              : column.increments && each[at]!.length === 1 && each[at]![0]!.text === '0'
                ? 'NULL'
                : text(each[at]!),
          ]),
        ),
      )
    } while (body.take(','))
    if (body.take('AS')) alias = body.name()
    if (!body.isDone) throw body.error()
    values =
      rows[0]!.size === 0
        ? 'DEFAULT VALUES'
        : `VALUES ${rows.map((row) => `(${[...row.values()].join(', ')})`).join(', ')}`
  } else
    values = `${text(body.tokens.slice(body.at))}${duplicate >= 0 ? (body.tokens.some(({ upper }) => upper === 'WHERE') ? '' : ' WHERE true') : ''}`
  names?.forEach(columnOf)
  const given = new Set((names ?? table.columns.map(({ name }) => name)).map((name) => name.toLowerCase()))
  const missing = table.columns.find(
    (column) =>
      !given.has(column.name.toLowerCase()) && column.notNull && column.standard === undefined && !column.increments,
  )
  if (missing && !ignore) throw new MysqlError(1364, 'HY000', `Field '${missing.name}' doesn't have a default value`)
  let tail = ''
  if (duplicate >= 0) {
    const sets = splitAt(rest.slice(duplicate + 4, returning >= 0 ? returning : undefined), ',').map((pair) => {
      const equals = pair.findIndex((token) => token.text === '=' && token.kind === 'symbol')
      const name = pair[equals - 1]?.text ?? ''
      // SQLite's upsert refers to the new row as `excluded`, so `VALUES(column)` becomes `excluded.column`.
      const value: Token[] = []
      for (let at = equals + 1; at < pair.length; at++) {
        const token = pair[at]!
        if (token.upper === 'VALUES' && pair[at + 1]?.text === '(') {
          value.push(
            { ...token, kind: 'name', text: 'excluded', upper: '' },
            { ...token, kind: 'symbol', text: '.', upper: '.' },
            { ...pair[at + 2]!, kind: 'name', upper: '' },
          )
          at += 3
        } else
          value.push(
            alias !== '' && token.text === alias && pair[at + 1]?.text === '.'
              ? { ...token, kind: 'name', text: 'excluded', upper: '' }
              : token,
          )
      }
      return `${quoted(name)} = ${text(value)}`
    })
    tail = ` ON CONFLICT DO UPDATE SET ${sets.join(', ')}`
  }
  if (returning >= 0) tail += ` ${text(rest.slice(returning))}`
  const columns = names && names.length > 0 ? ` (${names.map(quoted).join(', ')})` : ''
  return {
    sql: `${verb === 'REPLACE' ? 'REPLACE' : ignore ? 'INSERT OR IGNORE' : 'INSERT'} INTO ${quoted(schema)}.${quoted(place.name)}${columns} ${values}${tail}`,
    schema,
    table: place.name,
    rows,
  }
}

/** Returns the token index of each keyword outside parentheses, or -1 if it is absent. */
function positions(tokens: readonly Token[], words: readonly string[]): number[] {
  const found = words.map(() => -1)
  let depth = 0
  tokens.forEach((token, at) => {
    if (token.kind === 'symbol' && token.text === '(') depth++
    else if (token.kind === 'symbol' && token.text === ')') depth--
    const index = depth === 0 ? words.indexOf(token.upper) : -1
    if (index >= 0 && found[index] === -1) found[index] = at
  })
  return found
}

/** Translates an UPDATE to SQLite. It modifies one table, but may join others. */
export function update(reader: TokenReader, scope: Scope, find: Find): Change {
  const { source } = reader
  reader.at++
  while (reader.take('LOW_PRIORITY') || reader.take('IGNORE'));
  const tokens = reader.tokens.slice(reader.at)
  const [set = -1, where = -1, order = -1, limit = -1] = positions(tokens, ['SET', 'WHERE', 'ORDER', 'LIMIT'])
  if (set < 0) throw reader.error()
  const target = new TokenReader(source, tokens.slice(0, set))
  const place = target.place()
  const schema = scope.schema(place.schema)
  const table = find(schema, place.name)
  target.take('AS')
  const alias =
    target.next?.kind === 'word' && !['JOIN', 'INNER', 'LEFT'].includes(target.next.upper) ? target.name() : place.name
  const first = (...ends: readonly number[]): number => Math.min(...ends.filter((end) => end >= 0), tokens.length)
  const pairs = splitAt(tokens.slice(set + 1, first(where, order, limit)), ',').map((pair) => {
    const equals = pair.findIndex((token) => token.kind === 'symbol' && token.text === '=')
    const name = pair[equals - 1]?.text ?? ''
    const column = table.columns.find((each) => each.name.toLowerCase() === name.toLowerCase())
    if (!column) throw new MysqlError(1054, '42S22', `Unknown column '${name}' in 'field list'`)
    const value = pair.slice(equals + 1)
    return {
      name: column.name,
      value: value.length === 1 && value[0]!.upper === 'DEFAULT' ? standardOf(column) : render(source, value, scope),
    }
  })
  for (const column of table.columns)
    if (column.followsTime && !pairs.some(({ name }) => name === column.name))
      pairs.push({ name: column.name, value: 'now()' })
  const conditions = where < 0 ? [] : [`(${render(source, tokens.slice(where + 1, first(order, limit)), scope)})`]
  const sets = pairs.map(({ name, value }) => `${quoted(name)} = ${value}`).join(', ')
  let from = ''
  if (!target.isDone) {
    target.take('INNER')
    if (!target.take('JOIN') && !target.take(','))
      throw new MysqlError(1235, '42000', "This version of MySQL doesn't yet support 'UPDATE with an outer join'")
    const rest = target.tokens.slice(target.at)
    const on = rest.findIndex(({ upper }) => upper === 'ON')
    from = ` FROM ${render(source, on < 0 ? rest : rest.slice(0, on), scope, { withTable: true })}`
    if (on >= 0) conditions.unshift(`(${render(source, rest.slice(on + 1), scope)})`)
  }
  const name = `${quoted(schema)}.${quoted(place.name)}`
  if (limit >= 0) {
    const chosen = `SELECT rowid FROM ${name} AS ${quoted(alias)}${conditions.length > 0 ? ` WHERE ${conditions.join(' AND ')}` : ''} ${render(source, tokens.slice(first(order, limit)), scope)}`
    return {
      sql: `UPDATE ${name} AS ${quoted(alias)} SET ${sets} WHERE rowid IN (${chosen})`,
      schema,
      table: place.name,
    }
  }
  return {
    sql: `UPDATE ${name} AS ${quoted(alias)} SET ${sets}${from}${conditions.length > 0 ? ` WHERE ${conditions.join(' AND ')}` : ''}`,
    schema,
    table: place.name,
  }
}

/** Translates a DELETE to SQLite. It deletes from one table, but may join others. */
export function deletion(reader: TokenReader, scope: Scope, find: Find): Change {
  const { source } = reader
  reader.at++
  while (reader.take('LOW_PRIORITY') || reader.take('QUICK') || reader.take('IGNORE'));
  const tokens = reader.tokens.slice(reader.at)
  const [from = -1, limit = -1, where = -1] = positions(tokens, ['FROM', 'LIMIT', 'WHERE'])
  if (from < 0) throw reader.error()
  const rest = tokens.slice(from)
  const target = new TokenReader(source, tokens.slice(from + 1))
  const place = target.place()
  const schema = scope.schema(place.schema)
  find(schema, place.name)
  const name = `${quoted(schema)}.${quoted(place.name)}`
  if (from === 0 && limit < 0)
    return {
      sql: `DELETE FROM ${name}${where < 0 ? '' : ` ${render(source, tokens.slice(where), scope)}`}`,
      schema,
      table: place.name,
    }
  const alias = from === 0 ? place.name : tokens[0]!.text
  return {
    sql: `DELETE FROM ${name} WHERE rowid IN (SELECT ${quoted(alias)}.rowid ${render(source, rest, scope)})`,
    schema,
    table: place.name,
  }
}
