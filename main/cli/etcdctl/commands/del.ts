import type { FlagValues } from '../../../api/machinery/flags/values.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import { badArguments } from '../cli-error.ts'
import { flag, keyOf, type Command } from '../command.ts'
import type { DeleteRangeResponse } from '../printing/printer.ts'
import { spanOf } from './get.ts'

export const del: Command = {
  use: 'del [options] <key> [range_end]',
  summary: 'Delete one key or a key range',
  flags: [
    flag.bool('prefix', 'Delete every key that starts with the argument'),
    flag.bool('prev-kv', 'Print the deleted keys and values'),
    flag.bool('from-key', 'Delete from this key to the end of the keyspace'),
    flag.bool('range', 'Delete the range between the two arguments without a warning and a delay'),
  ],
  async run({ flags, args, connection, printer, streams, environment }) {
    const request = delRequest(flags, args)
    if (args.length > 1 && !flags.bool('range')) {
      streams.err(
        `Warning: Keys between ${quote(args[0]!)} and ${quote(args[1]!)} will be deleted. Please interrupt the command ` +
          'within next 2 seconds to cancel. You can provide `--range` flag to avoid the delay.\n',
      )
      await environment.sleep(2_000)
    }
    printer.del((await connection.call('KV/DeleteRange', request)) as unknown as DeleteRangeResponse)
  },
}

/** Builds a DeleteRange request from the flags and arguments. */
export function delRequest(flags: FlagValues, args: readonly string[]): Record<string, unknown> {
  if (args.length === 0 || args.length > 2)
    throw badArguments('del command needs one argument as key and an optional argument as range_end')
  const [prefix, fromKey] = [flags.bool('prefix'), flags.bool('from-key')]
  if (prefix && fromKey) throw badArguments('`--prefix` and `--from-key` cannot be set at the same time, choose one')
  if (args.length > 1 && (prefix || fromKey))
    throw badArguments('too many arguments, only accept one argument when `--prefix` or `--from-key` is set')
  const key = keyOf(args[0]!)
  const span = args[1] !== undefined ? { key, range_end: keyOf(args[1]) } : spanOf(key, prefix, fromKey)
  return { ...span, prev_kv: flags.bool('prev-kv') }
}
