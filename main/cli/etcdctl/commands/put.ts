import type { FlagValues } from '../../../api/machinery/flags/values.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import { badArguments } from '../cli-error.ts'
import { flag, keyOf, type Command } from '../command.ts'
import type { PutResponse } from '../printing/printer.ts'

export const put: Command = {
  use: 'put [options] <key> <value> (<value> can also be given from stdin)',
  summary: 'Write a value to a key',
  flags: [
    flag.text('lease', 'Attach the key to this lease (hexadecimal ID)', '0'),
    flag.bool('prev-kv', 'Print the previous key and value'),
    flag.bool('ignore-value', 'Keep the current value of the key'),
    flag.bool('ignore-lease', 'Keep the current lease of the key'),
  ],
  async run({ flags, args, connection, printer, streams }) {
    const response = await connection.call('KV/Put', await putRequest(flags, args, () => streams.readInput()))
    printer.put(response as unknown as PutResponse)
  },
}

/** Builds a Put request from the flags and arguments. The value may come from standard input. */
export async function putRequest(
  flags: FlagValues,
  args: readonly string[],
  readInput: () => Promise<Uint8Array>,
): Promise<Record<string, unknown>> {
  if (args.length === 0) throw badArguments('put command needs 1 argument and input from stdin or 2 arguments')
  const ignoreValue = flags.bool('ignore-value')
  if (ignoreValue && args.length > 1)
    throw badArguments('put command needs only 1 argument when `--ignore-value` is set')
  const lease = flags.text('lease')
  if (!/^[0-9a-f]+$/i.test(lease))
    throw badArguments(
      `bad lease ID arg (strconv.ParseInt: parsing ${quote(lease)}: invalid syntax), expecting ID in Hex`,
    )
  const value = ignoreValue
    ? new Uint8Array(0)
    : args.length > 1
      ? new TextEncoder().encode(args[1])
      : await readInput()
  return {
    key: keyOf(args[0]!),
    value,
    lease: Number.parseInt(lease, 16),
    prev_kv: flags.bool('prev-kv'),
    ignore_value: ignoreValue,
    ignore_lease: flags.bool('ignore-lease'),
  }
}
