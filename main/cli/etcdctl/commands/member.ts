import { urlsOf } from '../flags.ts'
import type { RpcHeader } from '../../../api/etcd/messages.ts'
import { badArguments, CliError } from '../cli-error.ts'
import { flag, type Command, type Context } from '../command.ts'
import type { Member, StatusResponse } from '../printing/printer.ts'

type Members = { readonly header: RpcHeader; readonly member?: Member; readonly members: readonly Member[] }

const peerUrlsFlag = flag.text('peer-urls', 'Peer URLs of the member, separated by commas')

function memberId({ args }: Context): string {
  if (args.length !== 1) throw badArguments('member ID is not provided')
  if (!/^[\da-f]{1,16}$/i.test(args[0]!)) throw badArguments(`bad member ID arg (${args[0]}), expecting ID in Hex`)
  return args[0]!.toLowerCase()
}

function peerUrls({ flags }: Context): string[] {
  if (urlsOf(flags, 'peer-urls').length === 0) throw badArguments('member peer urls not provided')
  return urlsOf(flags, 'peer-urls')
}

function report({ printer, streams }: Context, response: Members, id: string, what: string): void {
  if (printer.format !== 'simple') return printer.members(response)
  streams.out(`Member ${id.padStart(16)} ${what} cluster ${response.header.cluster_id.padStart(16)}\n`)
}

export const memberList: Command = {
  use: 'member list',
  summary: 'Show the etcd members',
  flags: [flag.text('consistency', 'l for a linearizable read; s for a serializable read from this member', 'l')],
  async run({ connection, printer, flags }) {
    const consistency = flags.text('consistency')
    if (consistency !== 'l' && consistency !== 's') throw badArguments(`unknown consistency flag "${consistency}"`)
    printer.members((await connection.call('Cluster/MemberList', { linearizable: consistency === 'l' })) as Members)
  },
}

export const memberAdd: Command = {
  use: 'member add <memberName> [options]',
  summary: 'Add a member to the cluster, before starting it',
  flags: [peerUrlsFlag, flag.bool('learner', 'Add it as a learner, which does not vote')],
  async run(context) {
    const { args, flags, connection, printer, streams } = context
    if (args.length !== 1) throw badArguments(args.length === 0 ? 'member name not provided' : 'too many arguments')
    const request = { peerURLs: peerUrls(context), isLearner: flags.bool('learner') }
    const response = (await connection.call('Cluster/MemberAdd', request)) as Members
    const id = response.member!.ID
    report(context, response, id, request.isLearner ? 'added as learner to' : 'added to')
    if (printer.format !== 'simple') return
    const variables = {
      NAME: args[0],
      INITIAL_CLUSTER: response.members
        .flatMap(({ ID, name, peerURLs }) => peerURLs.map((url) => `${ID === id ? args[0] : name}=${url}`))
        .join(),
      INITIAL_ADVERTISE_PEER_URLS: request.peerURLs.join(),
      INITIAL_CLUSTER_STATE: 'existing',
    }
    streams.out('\n')
    for (const [name, value] of Object.entries(variables)) streams.out(`ETCD_${name}=${JSON.stringify(value)}\n`)
  },
}

export const memberRemove: Command = {
  use: 'member remove <memberID>',
  summary: 'Remove a member from the cluster permanently',
  flags: [],
  async run(context) {
    const ID = memberId(context)
    report(context, (await context.connection.call('Cluster/MemberRemove', { ID })) as Members, ID, 'removed from')
  },
}

export const memberPromote: Command = {
  use: 'member promote <memberID>',
  summary: 'Promote a learner to a voting member',
  flags: [],
  async run(context) {
    const ID = memberId(context)
    report(context, (await context.connection.call('Cluster/MemberPromote', { ID })) as Members, ID, 'promoted in')
  },
}

export const memberUpdate: Command = {
  use: 'member update <memberID> [options]',
  summary: "Change a member's peer URLs",
  flags: [peerUrlsFlag],
  async run(context) {
    const ID = memberId(context)
    const response = await context.connection.call('Cluster/MemberUpdate', { ID, peerURLs: peerUrls(context) })
    report(context, response as Members, ID, 'updated in')
  },
}

export const moveLeader: Command = {
  use: 'move-leader <transferee-member-id>',
  summary: 'Transfer leadership to another member',
  flags: [],
  async run(context) {
    const { connection, streams } = context
    const targetID = memberId(context)
    for (const endpoint of connection.endpoints) {
      const { header, leader } = (await connection.call(
        'Maintenance/Status',
        {},
        endpoint,
      )) as unknown as StatusResponse
      if (header.member_id !== leader) continue
      await connection.call('Maintenance/MoveLeader', { targetID }, endpoint)
      return streams.out(`Leadership transferred from ${leader} to ${targetID}\n`)
    }
    throw new CliError(`no leader endpoint given at [${connection.endpoints.join(' ')}]`)
  },
}
