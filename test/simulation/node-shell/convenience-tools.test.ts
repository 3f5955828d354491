import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { installConveniences } from '../../../main/cluster/nodes/convenience-tools.ts'
import { explainLine } from '../../../main/cluster-thread/line-service.node.ts'
import { DirectoryInode } from '../../../main/node/runtime/files/inode.ts'
import { builtinIndex } from '../../../main/programs/shell/builtins/builtin-index.ts'
import { builtinInterfaces, refusedBuiltin } from '../../../main/programs/shell/builtins/builtin-interfaces.ts'
import { adminShell } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine, TestTerminal } from '../support/test-terminal.ts'

let lab: SimulatedLab
let homes = 0
const { ok, fails } = adminShell(() => lab)
/** Gives a script a kubeconfig of its own, with the contexts `c2`, `c10` and the current `main`. */
const own = (script: string) => `export KUBECONFIG=/tmp/config-${++homes} XDG_CACHE_HOME=/tmp/cache-${homes}
  cp ~/.kube/config $KUBECONFIG
  { kubectl config rename-context $(kubectl config current-context) main
    for name in c10 c2; do kubectl config set-context $name --cluster=other; done; } >/dev/null
  ${script}`

async function login(takesMarks: boolean): Promise<TestTerminal> {
  const terminal = new TestTerminal(lab, { machine: 'controlplane', isInWindow: true, takesMarks })
  onTestFinished(() => terminal.close())
  await lab.until(() => terminal.text.endsWith('# '))
  return terminal
}

beforeAll(async () => {
  lab = await bootedLab()
  return () => lab.cluster.stop()
})

describe('kubectx and kubens', () => {
  test.each([
    ['kubectx', 'c2\nc10\nmain'],
    ['kubectx c2; kubectx -; kubectx -c', '✔ Switched to context "c2".\n✔ Switched to context "main".\nmain'],
    ['kubectx new=.; kubectl config current-context', '✔ Context main renamed to new.\nnew'],
    [
      'kubectx c2=c10; kubectx',
      'warning: context "c2" exists, overwriting it.\n✔ Context c10 renamed to c2.\nc2\nmain',
    ],
    ['kubectx -d c2 c10; kubectx', '✔ Deleted context c2.\n✔ Deleted context c10.\nmain'],
    [
      'kubectx -d .',
      'warning: You deleted the current context. Use "kubectx" to select a new context.\n✔ Deleted context main.',
    ],
    ['KUBECONFIG=/none kubectx', 'warning: kubeconfig file not found'],
    ['kubens | grep -x kube-system; kubens -c', 'kube-system\ndefault'],
    ['kubens kube-system; kubectl get cm coredns -o name', '✔ Active namespace is "kube-system"\nconfigmap/coredns'],
    [
      'kubens kube-system 2>/dev/null; kubens -; cat $XDG_CACHE_HOME/kubens/main',
      '✔ Active namespace is "default"\nkube-system',
    ],
    ['kubens -f none; kubens -u; kubens -c', '✔ Active namespace is "none"\n✔ Active namespace is "default".\ndefault'],
    ['kubens __complete kube-s 2>/dev/null; kubectx __completeNoDesc m 2>/dev/null', 'kube-system\n:4\nmain\n:4'],
  ])('%s', async (script, output) => expect(await ok(own(script))).toBe(output))

  test.each([
    ['kubectx none', 'error: failed to switch context: no context exists with the name: "none"'],
    ['kubectx -', 'error: failed to switch context: no previous context found'],
    ['kubectx a=none', `error: context "none" not found, can't rename it`],
    ['kubectx -d none', 'error: error deleting context "none": context does not exist'],
    ['kubectx -x', "error: unsupported option '-x'"],
    ['kubectx -u; kubens', '✔ Active context unset for kubectl.\nerror: current-context is not set'],
    ['kubectx -s c2', expect.stringContaining('kubectx -s is not simulated')],
    ['kubens none', 'error: no namespace exists with name "none"'],
    ['kubens -', 'error: No previous namespace found for current context (main)'],
    ['kubens a b', 'error: unsupported arguments ["a" "b"]'],
    [
      'kubectx c2 2>/dev/null; kubens',
      expect.stringContaining('could not list namespaces (is the cluster accessible?)'),
    ],
  ])('%s fails', async (script, output) => expect(await fails(own(script))).toEqual(output))
})

describe('kustomize', () => {
  test('build prints what kubectl kustomize prints', async () => {
    const output = await ok(`mkdir /tmp/base; cd /tmp/base
      printf 'namePrefix: a-\nconfigMapGenerator: [{name: b, literals: [c=d]}]\n' > kustomization.yaml
      kustomize build -o ../built; kubectl kustomize | cmp - ../built; kustomize build /tmp/base`)
    expect(output).toBe('apiVersion: v1\ndata:\n  c: d\nkind: ConfigMap\nmetadata:\n  name: a-b-gbdtcf54mt')
  })

  test.each([
    ['kustomize build a b', 'Error: specify one path to kustomization.yaml'],
    ['kustomize build --foo', 'Error: unknown flag: --foo'],
    [
      'kustomize foo',
      `Error: unknown command "foo" for "kustomize"\n\nDid you mean this?\n\tfn\n\nRun 'kustomize --help' for usage.`,
    ],
    [
      'cd /usr; kustomize build',
      "Error: unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '/usr'",
    ],
    [
      'cd /usr; kustomize build nope',
      "Error: must build at directory: not a valid directory: evalsymlink failure on 'nope' : lstat /usr/nope: no such file or directory",
    ],
    ['kustomize edit set image a=b', expect.stringContaining('kustomize edit is not simulated')],
  ])('%s fails', async (script, output) => expect(await fails(script)).toEqual(output))
})

test('a tutorial can install them with apt, or from a downloaded release', async () => {
  expect(await ok('apt-get install -y kubectx etcd-client')).toContain(
    'kubectx is already installed in /usr/bin.\netcdctl is already installed in /usr/local/bin.',
  )
  const binary = String.raw`cd $(mktemp -d); printf '\177ELF\2\1\1\0' >kustomize; chmod +x kustomize`
  expect(await ok(`${binary}; ./kustomize version`)).toMatch(/built-in kustomize stands in\nv5\./)
})

describe('help', () => {
  test('lists what this node has, within 80 columns', async () => {
    const [onControlPlane, onWorker] = [await ok('help'), await ok('help', 'worker-1')]
    expect(onControlPlane).toMatch(/kubens, kubectx.*etcdctl/s)
    expect(onWorker).not.toContain('etcdctl')
    expect(onControlPlane).not.toContain('Ctrl')
    expect(await ok('man kubens; man kustomize; man helm')).toContain('kubens <NAME>')
  })

  test('adds the keys in the window', async () => {
    const lines = (await (await login(true)).type('help\r')).split('\r\n').slice(1, -1)
    expect(lines.join('\n')).toContain('Ctrl+Shift+E')
    expect(lines.length).toBeLessThanOrEqual(20)
    expect(lines.slice(1).filter(({ length }) => length > 80)).toEqual([])
  })

  test('describes every builtin that is simulated', async () => {
    const simulated = [...builtinInterfaces.bash].filter(([, syntax]) => syntax !== refusedBuiltin)
    expect([...builtinIndex.keys()].sort()).toEqual(simulated.map(([name]) => name).sort())
    expect(await ok('help -s cd')).toBe('cd: cd [-L|[-P [-e]] [-@]] [dir]')
    expect(await fails('help kubectl')).toContain("no help topics match `kubectl'")
  })

  test('is that of bash where the node has no list, as in an exam', async () => {
    const root = new DirectoryInode()
    installConveniences(root, { ...lab.cluster.options, exam: true })
    expect(root.get('usr')).toBeUndefined()
    const { out } = await runOnMachine(lab, 'rm /usr/libexec/orrery-help; help', 'worker-2')
    expect(out).toMatch(/^GNU bash, version .*\n alias \[-p\]/s)
  })
})

describe('the line at a prompt', () => {
  async function shellOf(terminal: TestTerminal): Promise<string> {
    return `controlplane:${/pid=(\d+)/.exec(await terminal.type('echo pid=$$\r'))![1]}`
  }

  test("is read with that shell's names and earlier lines, and leaves no trace", async () => {
    const terminal = await login(true)
    const shell = await shellOf(terminal)
    await terminal.type('alias kd="k delete"; RANDOM=1; echo r=$RANDOM; RANDOM=1\rkd pod \\\r')
    const { kernel } = lab.cluster
    const digest = kernel.digest.value
    const anatomy = await explainLine(lab.cluster, { shell, text: 'web-$RANDOM; nothing' })
    expect(anatomy?.effects[0]).toEqual({ kind: 'changes', text: expect.stringContaining('Pod `web-$RANDOM`') })
    expect(anatomy?.parts.at(-1)?.problem).toBeDefined()
    expect(kernel.digest.value).toBe(digest)
    await terminal.type('\x03')
    await terminal.type('echo r=$RANDOM\r')
    expect(new Set(terminal.text.match(/r=\d+/g)).size).toBe(1)
  })

  test('is not explained in a terminal without marks, as in an exam', async () => {
    const shell = await shellOf(await login(false))
    expect(await explainLine(lab.cluster, { shell, text: 'ls' })).toBeNull()
  })
})
