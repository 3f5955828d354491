import { literal, quoted, syntaxError, type Token } from './tokens.ts'

/** The session state needed to resolve names and variables in a statement. */
export interface Scope {
  /** The current database; '' if none is selected. */
  readonly database: string
  /** Returns the value of a system variable (`@@name`) or user variable (`@name`). */
  variable(name: string): string | number | null
  /** Resolves a database name, defaulting to the current database. Throws if it is unknown or none is selected. */
  schema(name: string | undefined): string
}

const dropped = new Set([
  'SQL_CALC_FOUND_ROWS',
  'SQL_NO_CACHE',
  'SQL_CACHE',
  'SQL_BIG_RESULT',
  'SQL_SMALL_RESULT',
  'SQL_BUFFER_RESULT',
  'HIGH_PRIORITY',
  'LOW_PRIORITY',
  'DELAYED',
  'BINARY',
])
const words: Readonly<Record<string, string>> = {
  RLIKE: 'REGEXP',
  MOD: '%',
  DIV: '/',
  XOR: '<>',
  STRAIGHT_JOIN: 'JOIN',
  CURRENT_TIMESTAMP: 'now()',
  LOCALTIME: 'now()',
  LOCALTIMESTAMP: 'now()',
  CURRENT_DATE: 'curdate()',
  CURRENT_TIME: 'curtime()',
  UTC_TIMESTAMP: 'now()',
  CURRENT_USER: 'current_user()',
}
const symbols: Readonly<Record<string, string>> = {
  '/': '* 1.0 /',
  '&&': 'AND',
  '||': 'OR',
  '<=>': 'IS',
  '!': 'NOT',
  '!=': '<>',
}
const functions: Readonly<Record<string, string>> = {
  IF: 'iif',
  GREATEST: 'max',
  LEAST: 'min',
  UCASE: 'upper',
  LCASE: 'lower',
  CURRENT_TIMESTAMP: 'now',
  SYSDATE: 'now',
  LOCALTIME: 'now',
  UTC_TIMESTAMP: 'now',
  CURRENT_DATE: 'curdate',
  SUBSTR: 'substr',
  SUBSTRING: 'substr',
  MID: 'substr',
  POWER: 'pow',
  CEILING: 'ceil',
  STD: 'stddev',
  JSON_ARRAYAGG: 'json_group_array',
  JSON_OBJECTAGG: 'json_group_object',
  SCHEMA: 'database',
  SESSION_USER: 'user',
  SYSTEM_USER: 'user',
  CHARACTER_LENGTH: 'char_length',
  DAYOFMONTH: 'day',
  TIMESTAMPADD: 'timestampadd',
  POSITION: 'locate',
}
const castTypes: Readonly<Record<string, string>> = {
  CHAR: 'TEXT',
  SIGNED: 'INTEGER',
  UNSIGNED: 'INTEGER',
  DECIMAL: 'NUMERIC',
  BINARY: 'BLOB',
  DOUBLE: 'REAL',
  FLOAT: 'REAL',
  JSON: 'TEXT',
  DATETIME: 'TEXT',
  DATE: 'TEXT',
  TIME: 'TEXT',
  NCHAR: 'TEXT',
  YEAR: 'INTEGER',
}
/** Keywords that end a list of table references. */
const afterTables = new Set([
  'WHERE',
  'GROUP',
  'HAVING',
  'ORDER',
  'LIMIT',
  'UNION',
  'INTERSECT',
  'EXCEPT',
  'SET',
  'WINDOW',
  'FOR',
  'LOCK',
  'SELECT',
  'VALUES',
])

const comparisons = new Set(['=', '<>', '!=', '<', '>', '<=', '>=', '<=>'])

interface Level {
  /** Whether this level of parentheses contains a query or table references. */
  readonly isQuery: boolean
  /** Whether the next identifier is a table name. */
  expectsTable: boolean
  inTables: boolean
  readonly function: string
}

/** Translates MySQL tokens into SQLite's SQL. Unqualified tables get the current database. */
export function render(
  source: string,
  tokens: readonly Token[],
  scope: Scope,
  starts: { readonly withTable?: boolean } = {},
): string {
  const out: string[] = []
  const levels: Level[] = [
    { isQuery: true, expectsTable: starts.withTable ?? false, inTables: starts.withTable ?? false, function: '' },
  ]
  const isExact = tokens.some(({ upper }) => upper === 'BINARY' || upper === 'COLLATE' || upper === 'SET')
  // Collect the names of common table expressions (WITH), which must not be qualified with a database.
  const own = new Set<string>()
  tokens.forEach((token, at) => {
    if (token.upper !== 'AS' || tokens[at + 1]?.text !== '(') return
    let name = at - 1
    if (tokens[name]?.text === ')') while (name > 0 && tokens[name]!.text !== '(') name--
    own.add(tokens[tokens[name]?.text === '(' ? name - 1 : name]?.text.toLowerCase() ?? '')
  })
  const closing = (from: number): number => {
    let depth = 0
    for (let index = from; index < tokens.length; index++) {
      if (tokens[index]!.kind !== 'symbol') continue
      if (tokens[index]!.text === '(') depth++
      if (tokens[index]!.text === ')' && --depth === 0) return index
    }
    throw syntaxError(source.slice(tokens[from]?.start ?? source.length))
  }
  const inner = (from: number, to: number): string => render(source, tokens.slice(from, to), scope)

  for (let at = 0; at < tokens.length; at++) {
    const token = tokens[at]!
    const { kind, text, upper } = token
    const level = levels.at(-1)!
    const next = tokens[at + 1]
    const before = tokens[at - 1]
    const isPart = before?.kind === 'symbol' && before.text === '.'
    const isName = kind === 'name' || (kind === 'word' && (isPart || next?.text === '.' || text.startsWith('$')))
    if (
      level.expectsTable &&
      (kind === 'word' || kind === 'name') &&
      !(kind === 'word' && (upper === 'SELECT' || upper === 'LATERAL' || upper === 'ONLY'))
    ) {
      level.expectsTable = false
      if (upper === 'DUAL') {
        out.pop()
        continue
      }
      if (next?.text === '.') {
        out.push(quoted(scope.schema(text)))
        continue
      }
      if (!own.has(text.toLowerCase())) out.push(`${quoted(scope.schema(undefined))}.`)
      out.push(quoted(text))
    } else if (isName) out.push(quoted(text))
    else if (kind === 'text') {
      // MySQL's default collation compares strings case-insensitively.
      const isCompared = !isExact && (comparisons.has(before?.text ?? '') || comparisons.has(next?.text ?? ''))
      out.push(
        before?.upper === 'AS'
          ? quoted(text)
          : `${literal(text.replace(/^(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d:\d\d)(?:\.0+)?Z?$/, '$1 $2'))}${isCompared ? ' COLLATE NOCASE' : ''}`,
      )
    } else if (kind === 'variable') out.push(literal(scope.variable(text)))
    else if (kind === 'parameter') out.push('NULL')
    else if (kind === 'number') out.push(text.startsWith('0x') ? `x'${text.slice(2)}'` : text)
    else if (kind === 'symbol') {
      if (text === '(') {
        const isQuery =
          next?.upper === 'SELECT' || next?.upper === 'WITH' || next?.upper === 'VALUES' || level.expectsTable
        const holdsTables = level.expectsTable && next?.upper !== 'SELECT' && next?.upper !== 'WITH'
        level.expectsTable = false
        levels.push({ isQuery, expectsTable: holdsTables, inTables: holdsTables, function: '' })
      } else if (text === ')') levels.pop()
      else if (text === ',' && level.inTables) level.expectsTable = true
      out.push(symbols[text] ?? text)
      if (levels.length === 0) throw syntaxError(source.slice(token.start))
    } else if (
      next?.text === '(' &&
      next.kind === 'symbol' &&
      ![
        'IN',
        'AND',
        'OR',
        'NOT',
        'AS',
        'ON',
        'USING',
        'WHERE',
        'VALUES',
        'SELECT',
        'FROM',
        'JOIN',
        'EXISTS',
        'ANY',
        'ALL',
        'SOME',
        'OVER',
        'BY',
        'THEN',
        'WHEN',
        'ELSE',
        'UNION',
        'HAVING',
        'BETWEEN',
        'LIKE',
        'INTERVAL',
        'SET',
        'DISTINCT',
        'CASE',
        'LIMIT',
        'RLIKE',
        'REGEXP',
        'DIV',
        'BINARY',
        'IS',
        'RECURSIVE',
      ].includes(upper)
    ) {
      if ((upper === 'USE' || upper === 'FORCE' || upper === 'IGNORE') && next) continue
      const end = closing(at + 1)
      const inside = tokens.slice(at + 2, end)
      const special = call(upper, inside, source, scope)
      if (special !== undefined) {
        out.push(special)
        at = end
      } else if (own.has(text.toLowerCase())) out.push(quoted(text))
      else out.push(functions[upper] ?? text.toLowerCase())
    } else if (upper === 'INTERVAL') {
      // Rewrite `x + INTERVAL 1 DAY` as a `date_add` call, with the left operand as its first argument.
      let end = at + 1
      for (
        let depth = 0;
        end < tokens.length && (depth > 0 || !/^[A-Z_]+$/.test(tokens[end]!.upper) || !units.has(tokens[end]!.upper));
        end++
      )
        depth += tokens[end]!.text === '(' ? 1 : tokens[end]!.text === ')' ? -1 : 0
      const sign = out.pop()
      const left = takeOperand(out)
      out.push(`date_add(${left}, ${sign === '-' ? '-' : ''}(${inner(at + 1, end)}), '${tokens[end]?.upper}')`)
      at = end
    } else if (dropped.has(upper)) continue
    else if (upper === 'FOR' && (next?.upper === 'UPDATE' || next?.upper === 'SHARE')) {
      at++
      while (['SKIP', 'LOCKED', 'NOWAIT'].includes(tokens[at + 1]?.upper ?? '')) at++
    } else if (upper === 'LOCK' && next?.upper === 'IN') at += 3
    else if (
      (upper === 'USE' || upper === 'FORCE' || upper === 'IGNORE') &&
      (next?.upper === 'INDEX' || next?.upper === 'KEY')
    )
      at = closing(tokens.findIndex((each, index) => index > at && each.text === '('))
    else if (upper === 'COLLATE') {
      out.push(`COLLATE ${next?.text.toLowerCase().endsWith('_bin') ? 'BINARY' : 'NOCASE'}`)
      at++
    } else if (next?.kind === 'text' && (text.startsWith('_') || ['N', 'DATE', 'TIMESTAMP', 'TIME'].includes(upper)))
      continue
    else {
      if (level.isQuery && (upper === 'FROM' || upper === 'JOIN' || upper === 'STRAIGHT_JOIN'))
        level.expectsTable = level.inTables = true
      else if (afterTables.has(upper)) level.inTables = false
      out.push(words[upper] ?? text)
    }
  }
  if (levels.length !== 1) throw syntaxError('')
  return out.join(' ').replace(/ \. ?|\. /g, '.')
}

const units = new Set(['MICROSECOND', 'SECOND', 'MINUTE', 'HOUR', 'DAY', 'WEEK', 'MONTH', 'QUARTER', 'YEAR'])

/** Removes and returns the last operand in `out`: a name, a literal, a parenthesized expression or a function call. */
function takeOperand(out: string[]): string {
  let start = out.length - 1
  if (out[start] === ')') {
    for (let depth = 0; start >= 0; start--) {
      if (out[start] === ')') depth++
      if (out[start] === '(' && --depth === 0) break
    }
    if (/^\w+$/.test(out[start - 1] ?? '')) start--
  }
  while (start > 1 && out[start - 1] === '.') start -= 2
  return out.splice(start).join(' ')
}

/** Translates a function call whose syntax differs in SQLite. Returns undefined for any other function. */
function call(name: string, inside: readonly Token[], source: string, scope: Scope): string | undefined {
  const text = (part: readonly Token[]): string => render(source, part, scope)
  const find = (word: string): number => {
    let depth = 0
    return inside.findIndex((token) => {
      if (token.text === '(' && token.kind === 'symbol') depth++
      if (token.text === ')' && token.kind === 'symbol') depth--
      return depth === 0 && token.upper === word
    })
  }
  const commas: number[] = []
  for (let index = 0, depth = 0; index < inside.length; index++) {
    if (inside[index]!.kind !== 'symbol') continue
    depth += inside[index]!.text === '(' ? 1 : inside[index]!.text === ')' ? -1 : 0
    if (depth === 0 && inside[index]!.text === ',') commas.push(index)
  }
  switch (name) {
    case 'CAST':
    case 'CONVERT': {
      const using = find('USING')
      if (using >= 0) return `(${text(inside.slice(0, using))})`
      const at = name === 'CAST' ? inside.findLastIndex((token) => token.upper === 'AS') : (commas[0] ?? -1)
      if (at < 0) return undefined
      const type = inside[at + 1]?.upper ?? ''
      const scale = type === 'DECIMAL' ? Number(inside[at + 5]?.text ?? 0) : undefined
      const value = text(inside.slice(0, at))
      if (type === 'DATE') return `date(${value})`
      if (type === 'DATETIME') return `datetime(${value})`
      return scale === undefined ? `CAST(${value} AS ${castTypes[type] ?? 'TEXT'})` : `round(${value}, ${scale})`
    }
    case 'DATE_ADD':
    case 'DATE_SUB':
    case 'ADDDATE':
    case 'SUBDATE': {
      const at = find('INTERVAL')
      const sign = name.includes('SUB') ? '-' : ''
      if (at < 0)
        return `date_add(${text(inside.slice(0, commas[0]))}, ${sign}(${text(inside.slice((commas[0] ?? 0) + 1))}), 'DAY')`
      return `date_add(${text(inside.slice(0, at - 1))}, ${sign}(${text(inside.slice(at + 1, -1))}), '${inside.at(-1)!.upper}')`
    }
    case 'TIMESTAMPDIFF':
    case 'TIMESTAMPADD':
      return `${name.toLowerCase()}('${inside[0]?.upper}', ${text(inside.slice(2))})`
    case 'EXTRACT':
      return `${inside[0]?.text.toLowerCase()}(${text(inside.slice(2))})`
    case 'TRIM': {
      const from = find('FROM')
      if (from < 0) return undefined
      const side = inside[0]?.upper === 'LEADING' ? 'ltrim' : inside[0]?.upper === 'TRAILING' ? 'rtrim' : 'trim'
      const what = inside.slice(/^(?:LEADING|TRAILING|BOTH)$/.test(inside[0]?.upper ?? '') ? 1 : 0, from)
      return `${side}(${text(inside.slice(from + 1))}${what.length > 0 ? `, ${text(what)}` : ''})`
    }
    case 'SUBSTRING':
    case 'SUBSTR': {
      const from = find('FROM')
      if (from < 0) return undefined
      const length = find('FOR')
      return `substr(${text(inside.slice(0, from))}, ${text(inside.slice(from + 1, length < 0 ? undefined : length))}${length < 0 ? '' : `, ${text(inside.slice(length + 1))}`})`
    }
    case 'POSITION': {
      const at = find('IN')
      return `locate(${text(inside.slice(0, at))}, ${text(inside.slice(at + 1))})`
    }
    case 'GROUP_CONCAT': {
      const separator = find('SEPARATOR')
      const order = find('ORDER')
      const end = order >= 0 ? order : separator >= 0 ? separator : inside.length
      const isDistinct = inside[0]?.upper === 'DISTINCT'
      const between = isDistinct ? '' : `, ${separator < 0 ? "','" : literal(inside[separator + 1]!.text)}`
      const value = `group_concat(${text(inside.slice(0, end))}${between}${order >= 0 ? ` ${text(inside.slice(order, separator < 0 ? undefined : separator))}` : ''})`
      return isDistinct && separator >= 0 ? `replace(${value}, ',', ${literal(inside[separator + 1]!.text)})` : value
    }
    default:
      return undefined
  }
}
