import { CliError } from '../../common/cli-error.ts'
import type { Command } from '../command.ts'
import { asStruct, printJson } from '../printing/go-json.ts'
import { printYaml } from '../printing/go-yaml.ts'
import { requestJson } from '../resources/requests.ts'
import { kubernetesVersion } from '../../../api/machinery/kubernetes-version.ts'
import { nearestRelease, parseVersion, type Release } from '../../../api/machinery/releases.ts'
import { labelled } from '../../common/marks/labelled.ts'

/** The kustomize version in each release. Its behaviour follows the newest. */
export const kustomizeVersions: Readonly<Record<Release, string>> = {
  '1.35': 'v5.7.1',
  '1.36': 'v5.8.1',
  '1.37': 'v5.8.1',
}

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
    const gitVersion = context.factory.connector.clientVersion ?? kubernetesVersion
    const kustomizeVersion = kustomizeVersions[nearestRelease(gitVersion)]
    const clientFacts = {
      major: '1',
      minor: String(parseVersion(gitVersion)?.minor ?? ''),
      gitVersion,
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
    const warning = skewWarning(gitVersion, server?.gitVersion ?? '')
    if (warning && flags.bool('warnings-as-errors')) throw new CliError(warning)
    if (warning) streams.err(...labelled(`Warning: ${warning}\n`))
  },
}

function skewWarning(clientVersion: string, serverVersion: string): string | undefined {
  const [client, server] = [parseVersion(clientVersion), parseVersion(serverVersion)]
  if (!client || !server || (client.major === server.major && Math.abs(client.minor - server.minor) <= 1))
    return undefined
  return `version difference between client (${client.major}.${client.minor}) and server (${server.major}.${server.minor}) exceeds the supported minor version skew of +/-1`
}
