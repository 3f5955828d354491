import type { FlagValues } from '../../../api/machinery/flags/values.ts'
import { checkSimulated, refused } from '../../common/unsimulated-flags.ts'
import { badArguments, CliError, exitCodes } from '../cli-error.ts'
import { flag, keyOf, prefixEnd, type Command } from '../command.ts'
import type { RangeResponse } from '../printing/printer.ts'

const sortTargets = ['KEY', 'VERSION', 'CREATE', 'MODIFY', 'VALUE']

export const get: Command = {
  use: 'get [options] <key> [range_end]',
  summary: 'Read one key or a key range',
  flags: [
    flag.text('consistency', 'l for a linearizable read; s for a serializable read from this member', 'l'),
    flag.text('order', 'Sort direction: ASCEND (default) or DESCEND'),
    flag.text('sort-by', 'Field to sort by: CREATE, KEY, MODIFY, VALUE or VERSION'),
    flag.integer('limit', 'Maximum number of results'),
    flag.bool('prefix', 'Read every key that starts with the argument'),
    flag.bool('from-key', 'Read from this key to the end of the keyspace'),
    flag.integer('rev', 'Read the keys as of this revision'),
    flag.bool('keys-only', 'Print keys without their values'),
    flag.bool('count-only', 'Print only the number of keys'),
    flag.bool('print-value-only', 'Leave keys out of simple output'),
    ...refused('min-create-rev= max-create-rev= min-mod-rev= max-mod-rev='),
  ],
  async run({ flags, args, connection, printer }) {
    const request = getRequest(flags, args)
    if (flags.bool('count-only') && printer.format !== 'fields' && printer.format !== 'json')
      throw badArguments('--count-only is only for `--write-out=fields`')
    const response = await connection.call('KV/Range', request)
    if (flags.bool('print-value-only')) {
      if (printer.format !== 'simple') throw badArguments('print-value-only is only for `--write-out=simple`')
      printer.valueOnly = true
    }
    printer.get(response as unknown as RangeResponse)
  },
}

/** Builds a Range request from the flags and arguments. Transactions use it too. */
export function getRequest(flags: FlagValues, args: readonly string[]): Record<string, unknown> {
  checkSimulated('etcdctl get', flags, 'administration.md#etcd')
  if (args.length === 0 || args.length > 2)
    throw badArguments('get command needs one argument as key and an optional argument as range_end')
  const [prefix, fromKey] = [flags.bool('prefix'), flags.bool('from-key')]
  if (prefix && fromKey) throw badArguments('`--prefix` and `--from-key` cannot be set at the same time, choose one')
  if (flags.bool('keys-only') && flags.bool('count-only'))
    throw badArguments('`--keys-only` and `--count-only` cannot be set at the same time, choose one')
  const consistency = flags.text('consistency')
  if (consistency !== 'l' && consistency !== 's')
    throw new CliError(`unknown consistency flag ${JSON.stringify(consistency)}`, exitCodes.badFeature)
  if (args.length > 1 && (prefix || fromKey))
    throw badArguments('too many arguments, only accept one argument when `--prefix` or `--from-key` is set')
  const order = flags.text('order').toUpperCase()
  if (order !== '' && order !== 'ASCEND' && order !== 'DESCEND')
    throw new CliError(`bad sort order ${flags.text('order')}`, exitCodes.badFeature)
  const by = flags.text('sort-by').toUpperCase()
  if (by !== '' && !sortTargets.includes(by))
    throw new CliError(`bad sort target ${flags.text('sort-by')}`, exitCodes.badFeature)
  // As in etcd's client, --sort-by without --order sorts in ascending order.
  const sortOrder = order === 'DESCEND' ? 2 : order === 'ASCEND' || (by !== '' && by !== 'KEY') ? 1 : 0
  const key = keyOf(args[0]!)
  const span = args[1] !== undefined ? { key, range_end: keyOf(args[1]) } : spanOf(key, prefix, fromKey)
  return {
    ...span,
    limit: flags.int('limit'),
    revision: flags.int('rev'),
    sort_order: sortOrder,
    sort_target: by === '' ? 0 : sortTargets.indexOf(by),
    serializable: consistency === 's',
    keys_only: flags.bool('keys-only'),
    count_only: flags.bool('count-only'),
  }
}

/** Returns the `key` and `range_end` for a single key, --prefix or --from-key. */
export function spanOf(key: string, prefix: boolean, fromKey: boolean): { key: string; range_end?: string } {
  if (fromKey) return { key: key === '' ? '\0' : key, range_end: '\0' }
  if (!prefix) return { key }
  return key === '' ? { key: '\0', range_end: '\0' } : { key, range_end: prefixEnd(key) }
}
