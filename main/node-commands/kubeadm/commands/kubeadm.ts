import { FlagError } from '../../../api/machinery/flags/parse.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { checkExpiration, renew } from './certs.ts'
import { configImagesList, configImagesPull, configPrint } from './config.ts'
import { join } from './join.ts'
import { kubeconfigUser } from './kubeconfig.ts'
import { reset } from './reset.ts'
import { createToken, deleteTokens, generateToken, listTokens } from './token.ts'
import { upgradeApply, upgradeNode, upgradePlan } from './upgrade.ts'
import { version } from './version.ts'
import { readFlags, type FlagKind } from '../flags.ts'
import { Run } from '../run.ts'
import { init } from './init.ts'
import { certificateKey } from '../phases/upload-certs.ts'
import type { KubeadmEnvironment } from '../environment.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'

interface Command {
  /** The subcommand's words, such as `token create`. */
  readonly words: string
  readonly flags?: Readonly<Record<string, FlagKind>>
  readonly run: (run: Run) => Promise<void>
}

const kubeconfig = { kubeconfig: 'text', config: 'text' } as const
const yes = { yes: 'bool', 'dry-run': 'bool', 'ignore-preflight-errors': 'list' } as const

const nodeFlags = {
  config: 'text',
  token: 'text',
  'apiserver-advertise-address': 'text',
  'apiserver-bind-port': 'text',
  'certificate-key': 'text',
  'cri-socket': 'text',
  'ignore-preflight-errors': 'list',
  'node-name': 'text',
} as const

const commands: readonly Command[] = [
  {
    words: 'init',
    flags: {
      ...nodeFlags,
      kubeconfig: 'text',
      'apiserver-cert-extra-sans': 'list',
      'control-plane-endpoint': 'text',
      'image-repository': 'text',
      'kubernetes-version': 'text',
      'pod-network-cidr': 'text',
      'service-cidr': 'text',
      'service-dns-domain': 'text',
      'skip-phases': 'list',
      'token-ttl': 'text',
      'upload-certs': 'bool',
    },
    run: init,
  },
  { words: 'version', flags: { output: 'text' }, run: version },
  {
    words: 'config images list',
    flags: { ...kubeconfig, 'image-repository': 'text', 'kubernetes-version': 'text' },
    run: configImagesList,
  },
  {
    words: 'config images pull',
    flags: { ...kubeconfig, 'image-repository': 'text', 'kubernetes-version': 'text', 'cri-socket': 'text' },
    run: configImagesPull,
  },
  {
    words: 'config print init-defaults',
    flags: { 'component-configs': 'list' },
    run: (run) => configPrint(run, 'init'),
  },
  { words: 'config print join-defaults', run: (run) => configPrint(run, 'join') },
  { words: 'config print reset-defaults', run: (run) => configPrint(run, 'reset') },
  {
    words: 'token create',
    flags: {
      ...kubeconfig,
      ttl: 'text',
      description: 'text',
      usages: 'list',
      groups: 'list',
      'print-join-command': 'bool',
      'certificate-key': 'text',
    },
    run: createToken,
  },
  { words: 'token generate', flags: kubeconfig, run: generateToken },
  { words: 'token list', flags: kubeconfig, run: listTokens },
  { words: 'token delete', flags: kubeconfig, run: deleteTokens },
  { words: 'certs certificate-key', run: (run) => run.print(certificateKey(run)) },
  { words: 'certs check-expiration', flags: { ...kubeconfig, 'cert-dir': 'text' }, run: checkExpiration },
  { words: 'certs renew', flags: { ...kubeconfig, 'cert-dir': 'text' }, run: renew },
  {
    words: 'kubeconfig user',
    flags: { config: 'text', 'client-name': 'text', org: 'list', token: 'text', 'validity-period': 'text' },
    run: kubeconfigUser,
  },
  {
    words: 'join',
    flags: {
      ...nodeFlags,
      'discovery-token': 'text',
      'tls-bootstrap-token': 'text',
      'discovery-token-ca-cert-hash': 'list',
      'discovery-token-unsafe-skip-ca-verification': 'bool',
      'control-plane': 'bool',
    },
    run: join,
  },
  {
    words: 'reset',
    flags: {
      ...kubeconfig,
      force: 'bool',
      'cri-socket': 'text',
      'ignore-preflight-errors': 'list',
      'cert-dir': 'text',
    },
    run: reset,
  },
  { words: 'upgrade plan', flags: kubeconfig, run: upgradePlan },
  {
    words: 'upgrade apply',
    flags: { ...kubeconfig, ...yes, force: 'bool', 'certificate-renewal': 'bool', 'etcd-upgrade': 'bool' },
    run: upgradeApply,
  },
  {
    words: 'upgrade node',
    flags: { ...kubeconfig, ...yes, 'certificate-renewal': 'bool', 'etcd-upgrade': 'bool' },
    run: upgradeNode,
  },
]

const valueHints = { text: ' string', list: ' strings', bool: '' }

/** The kubeadm command. It works on the node's files and through the API server. */
export function kubeadm(environment: KubeadmEnvironment): Program {
  return async (context) => {
    const words = context.argv.slice(1)
    const fail = async (message: string): Promise<number> => {
      await context.stderr.write(
        `error: ${message}\nTo see the stack trace of this error execute with --v=5 or higher\n`,
      )
      return 1
    }
    await context.sleep(startMs)
    const command = commands.find((each) => each.words.split(' ').every((word, index) => words[index] === word))
    if (!command) {
      const begun = commands.filter((each) => each.words.startsWith(`${words[0] ?? ''} `)).map((each) => each.words)
      if (words.length === 0 || words.some((word) => word === '--help' || word === '-h' || word === 'help')) {
        await context.stdout.write(
          `Simulated commands:\n${commands.map((each) => `  kubeadm ${each.words}\n`).join('')}`,
        )
        return 0
      }
      return fail(
        begun.length > 0
          ? `invalid subcommand; see '${words[0]} -h' for help`
          : `unknown command ${JSON.stringify(words[0])} for "kubeadm": \`kubeadm help\` lists the simulated commands`,
      )
    }
    if (words.includes('--help') || words.includes('-h')) {
      const flags = Object.entries(command.flags ?? {}).map(([name, kind]) => `  --${name}${valueHints[kind]}\n`)
      await context.stdout.write(
        `Usage:\n  kubeadm ${command.words} [flags]\n\nSimulated flags:\n${flags.sort().join('')}`,
      )
      return 0
    }
    try {
      const parsed = readFlags(words.slice(command.words.split(' ').length), command.flags)
      const run = new Run(context, environment, parsed)
      if (parsed.texts.has('config') && command.run !== init && command.run !== join)
        context.notSimulated(`kubeadm ${command.words} --config`, 'the file is ignored', { manual: 'node-setup.md' })
      await command.run(run)
      return 0
    } catch (error) {
      if (error instanceof FlagError)
        return fail(`${error.message}\n'kubeadm ${command.words} --help' lists the simulated flags`)
      if (context.scope.closed || error instanceof NotSimulatedError || !(error instanceof Error)) throw error
      return fail(error.message)
    }
  }
}

/** kubeadm's start-up time. */
const startMs = 60
