import { execFile, execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { choicesCommand, type Candidate, type Choices } from '../../main/api/machinery/flags/candidate.ts'
import { defaultRelease } from '../../main/api/machinery/releases.ts'
import { runHelm, type HelmHost } from '../../main/cli/helm/run.ts'
import { nodeConnector } from '../../main/cli/kubectl/main.ts'
import type { Environment } from '../../main/cli/streams.ts'
import { kubectlTree } from '../../main/explain/hints/kubectl/run.ts'
import { helmTree } from '../../main/explain/hints/tools/helm.ts'
import { commandTree } from '../../main/node-commands/kubeadm/command-tree.ts'
import { candidatesOf } from '../../main/programs/lib/completion.ts'
import { gunzip } from '../../main/programs/coreutils/archives/gzip.ts'
import { probesOf, sweepOf, taughtLines } from './completion-probes.ts'
import { writeFiles } from './helm-pair.ts'
import { startParityLab, type ParityLab } from './parity-lab.ts'
import { realHelm } from './real-tools.ts'
import { runOurs, runReal } from './tools.ts'

const folder = mkdtempSync(join(tmpdir(), 'orrery-completion-'))
const namespace = 'completion'
/** One in this many probes is compared. */
const step = process.env.ORRERY_ALL_WORDS ? 1 : 3
/** Differences that stay, each with its reason. */
const accepted: readonly (readonly [RegExp, string])[] = [
  [
    /^(?:kuberc|plugin|push|registry|verify) --namespace|real: powershell {2}ours: $/,
    'what is not simulated is not offered',
  ],
  [/ cp c⇥ {2}real: chart\/ {2}ours: $/, 'beside pods and namespaces, cp offers local files but not folders'],
  [/--colou?r=⇥/, 'the real Helm fails on the empty value, before it completes'],
]
let lab: ParityLab

async function kubectl(line: string, input?: string): Promise<string> {
  const { out, err, code } = await runOurs({
    argv: line.split(' '),
    kubeconfig: lab.kubeconfig,
    folder,
    ...(input && { input }),
  })
  expect(code, `${line}: ${err}`).toBe(0)
  return out
}

function runRealHelm(args: readonly string[]): Promise<string> {
  const env = { HOME: folder, KUBECONFIG: lab.kubeconfig }
  return new Promise((done) => execFile(realHelm(), args, { cwd: folder, env }, (_, stdout) => done(stdout)))
}

async function runOurHelm(args: readonly string[]): Promise<string> {
  const environment: Environment = {
    variables: { KUBECONFIG: lab.kubeconfig },
    homeFolder: folder,
    workingFolder: folder,
    now: Date.now,
    sleep: async () => {},
    after: () => () => {},
  }
  let out = ''
  const { connector, close } = nodeConnector(environment)
  const machine = { gunzip, list: (path: string) => readdirSync(resolve(folder, path)), pay: async () => {} }
  const streams = { out: (text: string) => (out += text), err: () => {} }
  await runHelm(args, { streams, environment, connector, machine } as unknown as HelmHost).finally(close)
  return out
}

beforeAll(async () => {
  lab = await startParityLab()
  await kubectl(`create namespace ${namespace}`)
  for (const line of [
    'create serviceaccount web',
    'create configmap web',
    'create secret generic web',
    'create deployment web --image=nginx --port=80',
    'expose deployment web',
    'create role web --verb=get --resource=pods',
    'create rolebinding web --role=web --user=a',
    'create cronjob web --image=busybox --schedule=@yearly',
  ])
    await kubectl(`-n ${namespace} ${line}`)
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web' },
    spec: {
      serviceAccountName: 'web',
      initContainers: [{ name: 'init', image: 'busybox', command: ['true'] }],
      containers: [
        { name: 'app', image: 'nginx', ports: [{ name: 'http', containerPort: 80 }] },
        { name: 'cache', image: 'redis', ports: [{ containerPort: 6379 }] },
      ],
    },
  }
  await kubectl(`-n ${namespace} create -f -`, JSON.stringify(pod))
  await kubectl(`-n ${namespace} wait --for=condition=Ready pods --all --timeout=60s`)
  const chart = (name: string, version: string): object => ({ apiVersion: 'v2', name, version, urls: [`${name}.tgz`] })
  writeFiles(folder, {
    'chart/Chart.yaml': 'apiVersion: v2\nname: chart\nversion: 1.0.0\n',
    '.config/helm/repositories.yaml': 'repositories: [{name: orrery, url: "https://charts.orrery.internal"}]',
    '.cache/helm/repository/orrery-charts.txt': 'nginx\nweb\n',
    '.cache/helm/repository/orrery-index.yaml': JSON.stringify({
      apiVersion: 'v1',
      entries: { nginx: [chart('nginx', '1.0.0')], web: [chart('web', '2.0.0'), chart('web', '1.0.0')] },
    }),
  })
  for (const verb of ['install', 'upgrade'])
    expect(await runRealHelm([verb, 'web', './chart', '-n', namespace])).toContain('deployed')
}, 120_000)

afterAll(async () => {
  await kubectl(`delete namespace ${namespace} --wait=false`)
  await lab.stop()
  rmSync(folder, { recursive: true })
})

/** What a shell makes of an answer: the candidates that continue the word, in any order, and the directive. */
function offered(answer: string, word: string): string[] {
  const lines = answer.split('\n').filter((line) => line !== '' && !line.startsWith('_activeHelp_'))
  const directive = Number(lines.pop()?.slice(1))
  const part = directive & 8 ? '' : word.replace(/^--[\w-]+=/, '')
  // Bit 32 only keeps the candidates' order.
  return [...new Set(lines.filter((line) => line.startsWith(part)))].sort().concat(`:${directive & 31}`)
}

type Completer = (args: readonly string[]) => Promise<string>

async function differences(
  tool: string,
  { all, kept }: ReturnType<typeof probesOf>,
  real: Completer,
  ours: Completer,
): Promise<string[]> {
  const found: string[] = []
  const probes = kept.filter((_, index) => index % step === 0)
  for (const probe of probes) {
    const compare = async (): Promise<string | undefined> => {
      const answers = await Promise.all([real, ours].map((run) => run(['__completeNoDesc', ...probe])))
      const [theirs = [], own = []] = answers.map((answer) => offered(answer, probe.at(-1) ?? ''))
      const only = (a: string[], b: string[]): string =>
        a
          .filter((each) => !b.includes(each))
          .slice(-6)
          .join(' ')
      return theirs.join() === own.join()
        ? undefined
        : `${probe.join(' ')}⇥  real: ${only(theirs, own)}  ours: ${only(own, theirs)}`
    }
    // Objects such as events can change between the two answers.
    const difference = (await compare()) && (await compare())
    if (difference && !accepted.some(([pattern]) => pattern.test(difference))) found.push(difference)
  }
  console.log(`${tool}: ${all} words, ${kept.length} distinct, ${probes.length} compared, ${found.length} differ`)
  return found
}

const using =
  (run: typeof runReal): Completer =>
  async (argv) =>
    (await run({ argv, kubeconfig: lab.kubeconfig, folder })).out

test('kubectl completes every word of the taught lines as the real one does', { timeout: 900_000 }, async () => {
  const rows = (await kubectl('api-resources --no-headers')).toLowerCase()
  const types = new Set([...rows.split(/[\s,]+/), 'all'])
  const isKept = (word: string): boolean =>
    /^(?:worker-\d|controlplane|get|list|create|delete)$/.test(word) ||
    (/^[\w.,-]+$/.test(word) && types.has(word.split(/[.,]/)[0] ?? ''))
  const probes = probesOf(kubectlTree, taughtLines('kubectl'), { namespace, name: 'web', isKept })
  expect(probes.all).toBeGreaterThan(3_000)
  expect(await differences('kubectl', probes, using(runReal), using(runOurs))).toEqual([])
})

test('Helm completes every word of the taught lines as the real one does', { timeout: 300_000 }, async () => {
  const isKept = (word: string): boolean => /^(?:orrery|\d+)$/.test(word)
  const probes = probesOf(helmTree, taughtLines('helm'), { namespace, name: 'web', isKept })
  expect(probes.all).toBeGreaterThan(100)
  expect(await differences('helm', probes, runRealHelm, runOurHelm)).toEqual([])
})

test('every command and flag completes as in the real tools', { timeout: 900_000 }, async () => {
  const cast = { namespace, name: 'web', isKept: () => true }
  const forms = [
    'cp completion/',
    'cp c',
    'cp ./',
    'port-forward web 1:',
    'port-forward svc/web ',
    'port-forward deploy/web ',
    'port-forward web 80 ',
    'logs pod/web ',
    'exec deploy/web -c ',
    'get pods,nope ',
  ]
  const kubectlProbes = sweepOf(kubectlTree, cast, 'deployment')
  kubectlProbes.kept.unshift(...forms.map((form) => ['-n', namespace, ...form.split(' ')]))
  expect.soft(await differences('kubectl, by command', kubectlProbes, using(runReal), using(runOurs))).toEqual([])
  expect(await differences('helm, by command', sweepOf(helmTree, cast, 'web'), runRealHelm, runOurHelm)).toEqual([])
})

test.each(['upgrade ', 'certs renew ', 'token create --', 'upgrade apply --dry-run --', 'reset -', 'init --config '])(
  'kubeadm completes "%s" as the real one does',
  (line) => {
    const words = line.split(' ')
    const real = execFileSync('kubeadm', ['__completeNoDesc', ...words], { encoding: 'utf8', stdio: 'pipe' })
    const ours = candidatesOf({ tree: commandTree(defaultRelease) }, words)
    expect([...(ours ?? []), ours ? ':4' : ':0']).toEqual(offered(real, words.at(-1) ?? ''))
  },
)

// The real tools' help pages are the record of their flags, since their completion hides all behind a required one.
test.each([
  ['kubectl', using(runReal), using(runOurs), 4_000],
  ['helm', runRealHelm, runOurHelm, 1_200],
])(
  "every command and flag in Tab's list for %s is described, and the real tool has it",
  { timeout: 300_000 },
  async (tool, real, ours, flagsMin) => {
    const offered = async (...words: string[]): Promise<readonly Candidate[]> =>
      (JSON.parse(await ours([choicesCommand, ...words])) as Choices).candidates
    const globalPage = `-h --help ${tool === 'kubectl' ? await real(['options']) : ''}`
    const paths: string[][] = [[]]
    let flagCount = 0
    for (const path of paths) {
      const command = [tool, ...path].join(' ')
      const [flags, subcommands] = [await offered(...path, '-'), await offered('help', ...path, '')]
      for (const { label, description = '' } of [...flags, ...subcommands])
        expect.soft(description, `${command} ${label}`).toMatch(/^.{4,90}$/)
      paths.push(...subcommands.filter(({ text }) => text !== 'help').map(({ text }) => [...path, text]))
      flagCount += flags.length

      const page = await real([...path, '--help'])
      // For a subcommand that it lacks, the tool prints the usage of the parent.
      if (path.at(-1) !== 'options') expect.soft(page, command).toMatch(new RegExp(`Usage:\\s+${command}\\b`))
      const known = new Set(`${page} ${globalPage}`.split(/[^\w-]+/))
      const spellings = flags.flatMap(({ label }) => label.replace(/=$/, '').split(', '))
      expect
        .soft(
          spellings.filter((word) => !known.has(word)),
          command,
        )
        .toEqual([])
    }
    console.log(`${tool}: ${paths.length} commands, ${flagCount} flags`)
    expect(flagCount).toBeGreaterThan(flagsMin)
  },
)
