import { literal } from './messages.ts'

/** The system catalog query behind a psql backslash command, and the title of its output. */
export interface CatalogueQuery {
  readonly title: string
  readonly query: string
}

const kinds: Readonly<Record<string, string>> = { t: "'r','p'", v: "'v'", m: "'m'", i: "'i','I'", s: "'S'" }

/**
 * Converts a psql name pattern (`*` and `?` wildcards, optional schema) to a SQL condition. An empty pattern matches
 * the objects visible in the search path.
 */
function named(pattern: string, name: string, schema?: string, visible?: string): string {
  if (pattern === '') return visible ?? 'true'
  const [last = '', first] = pattern.split('.').reverse()
  const like = (column: string, part: string): string => {
    const plain = part.startsWith('"') ? part.slice(1, -1) : part.toLowerCase()
    return `${column} ~ ${literal(
      `^(${plain
        .replace(/[$()+\\|{}^[\]]/g, '\\$&')
        .replace(/\*/g, '.*')
        .replace(/\?/g, '.')})$`,
    )}`
  }
  return [like(name, last), first !== undefined && schema ? like(schema, first) : visible]
    .filter((each) => each !== undefined)
    .join(' AND ')
}

const relations = (
  types: string,
  pattern: string,
  withTable: boolean,
): string => `SELECT n.nspname AS "Schema", c.relname AS "Name",
  CASE c.relkind WHEN 'r' THEN 'table' WHEN 'v' THEN 'view' WHEN 'm' THEN 'materialized view' WHEN 'i' THEN 'index' WHEN 'S' THEN 'sequence' WHEN 'p' THEN 'partitioned table' WHEN 'I' THEN 'partitioned index' WHEN 'f' THEN 'foreign table' END AS "Type",
  pg_get_userbyid(c.relowner) AS "Owner"${withTable ? ', c2.relname AS "Table"' : ''}
  FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace${withTable ? ' LEFT JOIN pg_index i ON i.indexrelid = c.oid LEFT JOIN pg_class c2 ON i.indrelid = c2.oid' : ''}
  WHERE c.relkind IN (${types}) AND ${pattern === '' ? "n.nspname !~ '^pg_toast' AND n.nspname NOT IN ('pg_catalog', 'information_schema') AND " : ''}${named(pattern, 'c.relname', 'n.nspname', 'pg_table_is_visible(c.oid)')} ORDER BY 1, 2`

/** Returns the query for a backslash command such as `\dt`, or undefined if the command is not supported. */
export function catalogueQuery(command: string, pattern: string): CatalogueQuery | undefined {
  const name = command.replace(/[+S]+$/, '')
  const types = /^d([tvmis]+)$/.exec(name)?.[1]
  if (types) {
    const titles: Readonly<Record<string, string>> = {
      t: 'List of tables',
      v: 'List of views',
      m: 'List of materialized views',
      i: 'List of indexes',
      s: 'List of sequences',
    }
    return {
      title: titles[types] ?? 'List of relations',
      query: relations([...types].map((type) => kinds[type]).join(','), pattern, types.includes('i')),
    }
  }
  switch (name) {
    case 'd':
      return { title: 'List of relations', query: relations("'r','p','v','m','S','f'", pattern, false) }
    case 'l':
    case 'list':
      return {
        title: 'List of databases',
        query: `SELECT d.datname AS "Name", pg_get_userbyid(d.datdba) AS "Owner", pg_encoding_to_char(d.encoding) AS "Encoding", CASE d.datlocprovider WHEN 'b' THEN 'builtin' WHEN 'c' THEN 'libc' WHEN 'i' THEN 'icu' END AS "Locale Provider", d.datcollate AS "Collate", d.datctype AS "Ctype", d.datlocale AS "Locale", d.daticurules AS "ICU Rules", array_to_string(d.datacl, E'\\n') AS "Access privileges" FROM pg_database d WHERE ${named(pattern, 'd.datname')} ORDER BY 1`,
      }
    case 'du':
    case 'dg':
      return {
        title: 'List of roles',
        query: `SELECT rolname AS "Role name", concat_ws(', ', CASE WHEN rolsuper THEN 'Superuser' END, CASE WHEN NOT rolinherit THEN 'No inheritance' END, CASE WHEN rolcreaterole THEN 'Create role' END, CASE WHEN rolcreatedb THEN 'Create DB' END, CASE WHEN NOT rolcanlogin THEN 'Cannot login' END, CASE WHEN rolreplication THEN 'Replication' END, CASE WHEN rolbypassrls THEN 'Bypass RLS' END) AS "Attributes" FROM pg_roles WHERE rolname !~ '^pg_' AND ${named(pattern, 'rolname')} ORDER BY 1`,
      }
    case 'dn':
      return {
        title: 'List of schemas',
        query: `SELECT nspname AS "Name", pg_get_userbyid(nspowner) AS "Owner" FROM pg_namespace WHERE nspname !~ '^pg_' AND nspname <> 'information_schema' AND ${named(pattern, 'nspname')} ORDER BY 1`,
      }
    case 'dx':
      return {
        title: 'List of installed extensions',
        query: `SELECT e.extname AS "Name", e.extversion AS "Version", n.nspname AS "Schema", c.description AS "Description" FROM pg_extension e LEFT JOIN pg_namespace n ON n.oid = e.extnamespace LEFT JOIN pg_description c ON c.objoid = e.oid AND c.classoid = 'pg_extension'::regclass WHERE ${named(pattern, 'e.extname')} ORDER BY 1`,
      }
    case 'df':
      return {
        title: 'List of functions',
        query: `SELECT n.nspname AS "Schema", p.proname AS "Name", pg_get_function_result(p.oid) AS "Result data type", pg_get_function_arguments(p.oid) AS "Argument data types", CASE p.prokind WHEN 'a' THEN 'agg' WHEN 'w' THEN 'window' WHEN 'p' THEN 'proc' ELSE 'func' END AS "Type" FROM pg_proc p JOIN pg_namespace n ON n.oid = p.pronamespace WHERE ${pattern === '' ? "n.nspname NOT IN ('pg_catalog', 'information_schema') AND " : ''}${named(pattern, 'p.proname', 'n.nspname', 'pg_function_is_visible(p.oid)')} ORDER BY 1, 2, 4`,
      }
    default:
      return undefined
  }
}

/** Builds the query for the relations that `\d NAME` describes. It returns their OID, schema, name and kind. */
export const describedRelations = (pattern: string): string =>
  `SELECT c.oid, n.nspname, c.relname, c.relkind FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace WHERE ${named(pattern, 'c.relname', 'n.nspname', 'pg_table_is_visible(c.oid)')} ORDER BY 2, 3`

export const columnsOf = (relation: string): string =>
  `SELECT a.attname AS "Column", format_type(a.atttypid, a.atttypmod) AS "Type", (SELECT c.collname FROM pg_collation c, pg_type t WHERE c.oid = a.attcollation AND t.oid = a.atttypid AND a.attcollation <> t.typcollation) AS "Collation", CASE WHEN a.attnotnull THEN 'not null' ELSE '' END AS "Nullable", CASE a.attidentity WHEN 'a' THEN 'generated always as identity' WHEN 'd' THEN 'generated by default as identity' ELSE CASE a.attgenerated WHEN 's' THEN 'generated always as (' || pg_get_expr(d.adbin, d.adrelid) || ') stored' ELSE pg_get_expr(d.adbin, d.adrelid) END END AS "Default" FROM pg_attribute a LEFT JOIN pg_attrdef d ON d.adrelid = a.attrelid AND d.adnum = a.attnum WHERE a.attrelid = ${relation} AND a.attnum > 0 AND NOT a.attisdropped ORDER BY a.attnum`

/** Builds the query for the footer of `\d NAME` (indexes, constraints). Each row is a heading and a line under it. */
export const footersOf = (relation: string): string =>
  `SELECT * FROM (SELECT 'Indexes:', '    "' || c.relname || '" ' || CASE WHEN i.indisprimary THEN 'PRIMARY KEY, ' WHEN o.contype = 'u' THEN 'UNIQUE CONSTRAINT, ' WHEN i.indisunique THEN 'UNIQUE, ' ELSE '' END || regexp_replace(pg_get_indexdef(i.indexrelid), '^.* USING ', '') FROM pg_index i JOIN pg_class c ON c.oid = i.indexrelid LEFT JOIN pg_constraint o ON o.conindid = i.indexrelid AND o.conrelid = i.indrelid AND o.contype IN ('p','u','x') WHERE i.indrelid = ${relation} ORDER BY i.indisprimary DESC, c.relname)
   UNION ALL SELECT 'Check constraints:', '    "' || conname || '" ' || pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = ${relation} AND contype = 'c'
   UNION ALL SELECT 'Foreign-key constraints:', '    "' || conname || '" ' || pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = ${relation} AND contype = 'f'
   UNION ALL SELECT 'Referenced by:', '    TABLE "' || conrelid::regclass || '" CONSTRAINT "' || conname || '" ' || pg_get_constraintdef(oid) FROM pg_constraint WHERE confrelid = ${relation} AND contype = 'f'
   UNION ALL SELECT 'Triggers:', '    ' || regexp_replace(pg_get_triggerdef(oid), '^CREATE TRIGGER ', '') FROM pg_trigger WHERE tgrelid = ${relation} AND NOT tgisinternal`
