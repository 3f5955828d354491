import { refused } from '../../common/unsimulated-flags.ts'
import { badArguments, CliError } from '../cli-error.ts'
import { flag, keyOf, type Command } from '../command.ts'
import type { WatchResponse } from '../printing/printer.ts'
import { spanOf } from './get.ts'

export const watch: Command = {
  use: 'watch [options] <key> [range_end]',
  summary: 'Print key changes as they happen',
  flags: [
    flag.bool('prefix', 'Watch every key that starts with the argument'),
    flag.integer('rev', 'Start at this revision'),
    flag.bool('prev-kv', 'Print the previous key and value with each event'),
    ...refused('i|interactive'),
    flag.bool('progress-notify', 'Request periodic progress notifications'),
  ],
  run({ flags, args, connection, printer, streams }) {
    const prefix = flags.bool('prefix')
    if (args.length === 0 || args.length > 2) throw badArguments('bad number of arguments')
    if (args.length === 2 && prefix) throw badArguments('`range_end` and `--prefix` are mutually exclusive')
    const key = keyOf(args[0]!)
    const span = args[1] !== undefined ? { key, range_end: keyOf(args[1]) } : spanOf(key, prefix, false)
    return new Promise<void>((resolve, reject) => {
      const stream = connection.stream(
        'Watch/Watch',
        (message) => {
          const response = message as unknown as WatchResponse
          if (response.canceled) {
            stream.close()
            streams.err(`watch was canceled (${response.cancel_reason})\n`)
            reject(new CliError('watch is canceled by the server'))
          } else if (!response.created) printer.watch(response)
        },
        (error) => (error ? reject(error) : resolve()),
      )
      streams.onInterrupt(() => {
        stream.close()
        resolve()
      })
      stream.send({
        create_request: {
          ...span,
          start_revision: flags.int('rev'),
          prev_kv: flags.bool('prev-kv'),
          progress_notify: flags.bool('progress-notify'),
        },
      })
    })
  },
}
