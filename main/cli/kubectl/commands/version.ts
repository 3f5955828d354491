import { CliError } from '../../common/cli-error.ts'
import type { Command } from '../command.ts'
import { asStruct, printJson } from '../printing/go-json.ts'
import { printYaml } from '../printing/go-yaml.ts'
import { requestJson } from '../resources/requests.ts'
import { kubernetesVersion } from '../../../api/machinery/kubernetes-version.ts'

/** The kustomize version whose behaviour we follow. */
const kustomizeVersion = 'v5.8.1'

export const versionCommand: Command = {
  name: 'version',
  use: 'version [flags] [options]',
  short: 'Show the versions of kubectl and the cluster',
  flags: [
    { name: 'client', type: 'bool', help: 'Show only the client version' },
    { name: 'output', short: 'o', type: 'string', help: 'Print as yaml or json' },
  ],
  async run(context) {
    const { flags, streams } = context
    const output = flags.text('output')
    if (output !== '' && output !== 'json' && output !== 'yaml') throw new CliError("--output must be 'yaml' or 'json'")
    const clientFacts = {
      major: '1',
      minor: '36',
      gitVersion: context.factory.connector.clientVersion ?? kubernetesVersion,
      buildDate: '2026-05-12T00:00:00Z',
      compiler: 'orrery',
      platform: 'linux/amd64',
    }
    let server: { gitVersion?: string } | undefined
    let failure: unknown
    if (!flags.bool('client')) {
      try {
        server = await requestJson(context, 'GET', '/version')
      } catch (error) {
        failure = error
      }
    }
    if (output === '') {
      streams.out(`Client Version: ${clientFacts.gitVersion}\nKustomize Version: ${kustomizeVersion}\n`)
      if (server) streams.out(`Server Version: ${server.gitVersion ?? ''}\n`)
    } else {
      const facts = asStruct({
        clientVersion: clientFacts,
        kustomizeVersion,
        ...(server ? { serverVersion: server } : {}),
      })
      streams.out(output === 'json' ? printJson(facts).replaceAll('    ', '  ') : printYaml(facts))
    }
    if (failure) throw failure
  },
}
