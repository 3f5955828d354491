import { usageError } from '../../common/cli-error.ts'
import type { Command } from '../command.ts'
import { groupVersionOf } from '../../common/connection/mapper.ts'

export const apiVersionsCommand: Command = {
  name: 'api-versions',
  use: 'api-versions [options]',
  short: 'List each group/version the cluster serves',
  async run({ streams, factory, args, path }) {
    if (args.length > 0) throw usageError(path, `unexpected arguments: [${args.join(' ')}]`)
    const versions = new Set((await factory.mapper().all()).map(groupVersionOf))
    for (const version of [...versions].sort()) streams.out(`${version}\n`)
  },
}
