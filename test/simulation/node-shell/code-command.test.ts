import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { nodeFileCalls } from '../../../main/cluster-thread/node-file-service.node.ts'
import { installConveniences } from '../../../main/cluster/nodes/convenience-tools.ts'
import { replayRun } from '../../../main/experiments/replay/replay.ts'
import { hintedTerminal } from '../../../main/explain/hints/testing/hinted-terminal.ts'
import { editorWaits } from '../../../main/node-commands/editor/editor-waits.ts'
import { DirectoryInode } from '../../../main/node/runtime/files/inode.ts'
import { adminShell } from '../support/admin-shell.ts'
import { bootedLab, createLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { TestTerminal } from '../support/test-terminal.ts'

let lab: SimulatedLab
const { ok, fails } = adminShell(() => lab)
const on = (path: string, more = {}) => ({ machine: 'controlplane', path, ...more })
const waits = () => editorWaits(lab.cluster.kernel).all
const call = (name: string, argument: object) => lab.settle(nodeFileCalls(lab.cluster)[`nodeFile.${name}`](argument))
const opened = ({ marks }: TestTerminal) => marks.flatMap(([, , mark]) => (mark.type === 'edit' ? [mark.files] : []))

async function login(takesMarks = true): Promise<TestTerminal> {
  const terminal = new TestTerminal(lab, { machine: 'controlplane', isInWindow: true, takesMarks })
  onTestFinished(() => terminal.close())
  await lab.until(() => terminal.text.endsWith('# '))
  return terminal
}

/** Saves a change of the file that the only wait is for. */
async function change(from: string, to: string): Promise<void> {
  const [{ file }] = waits()
  const base = await call('read', file)
  await call('write', { ...file, base, text: base.replace(from, to) })
}

async function endWait(isCancelled = false): Promise<void> {
  await call('endWait', { id: waits()[0].id, isCancelled })
  await lab.cluster.kernel.runFor(1_000)
}

beforeAll(async () => {
  lab = await bootedLab({ workers: 1 })
  await ok(String.raw`mkdir -p /srv/real; cd /srv; echo a > real/a.yaml; ln -s real link; ln -s real/none dangling
    printf 'a\0b' > binary; printf 'caf\xe9' > latin; head -c 4000000 /dev/zero > huge
    kubectl create deployment web --image=nginx --replicas=0`)
  return () => lab.cluster.stop()
})

describe('code', () => {
  test.each([
    ['cd /srv/link; code a.yaml ../real/new/../b', [{ file: on('/srv/real/a.yaml') }, { file: on('/srv/real/b') }]],
    ['code -r /srv/dangling', [{ file: on('/srv/real/none') }]],
    ['code -rg /srv/link/a.yaml:12:3', [{ file: on('/srv/real/a.yaml'), line: 12 }]],
    ['code -- -a:1', [{ file: on('/root/-a:1') }]],
    ['code .', []],
    ['code', []],
    ['ssh -t worker-1 code /etc/hosts', [{ file: { machine: 'worker-1', path: '/etc/hosts' } }]],
  ])('%s opens its files', async (line, files) => {
    const terminal = await login()
    expect(await terminal.type(`${line}; echo "status $?"\r`, 1_000)).toContain('status 0')
    expect(opened(terminal)).toEqual([files])
  })

  test.each([
    ['code /srv/binary', 'not a UTF-8 or UTF-16 text file'],
    ['code /srv/latin', 'not a UTF-8 or UTF-16 text file'],
    ['code /srv/huge', 'up to 3 MiB'],
    ['code /usr/bin/kubectl', 'a program'],
    ['code /dev/zero', 'not a regular file'],
    ['code /srv/latin/a', 'Not a directory'],
    ['code --diff a b', 'no option --diff'],
    ['echo a | code -', 'standard input'],
    ['code --wait /srv', 'needs a file'],
    ['ssh worker-1 code a', 'vim or nano'],
  ])('%s fails', async (line, message) => {
    const terminal = await login()
    expect(await terminal.type(`${line} || echo "it"" failed"\r`, 1_000)).toMatch(RegExp(`${message}.*it failed`, 's'))
    expect(opened(terminal)).toEqual([])
  })

  test('fails at once without a window', async () => {
    expect(await fails('code --wait a.yaml')).toContain('vim or nano')
    expect(await (await login(false)).type('code -w a.yaml\r', 500)).toContain('vim or nano')
    expect(waits()).toEqual([])
  })

  test('cannot be run from a pod, even one that has entered its node', async () => {
    const spec = { hostPID: true, nodeName: 'worker-1' }
    await ok(`kubectl run door --image=busybox --privileged --overrides='${JSON.stringify({ spec })}' -- sleep 999
      kubectl wait --for=condition=Ready pod/door`)
    const terminal = await login()
    const output = await terminal.type('kubectl exec -it door -- nsenter -t 1 -m -u -i -n -p code /etc/hosts\r')
    expect(output).toContain('vim or nano')
    expect(opened(terminal)).toEqual([])
  })

  test('is offered in place of another editor, where it is installed', async () => {
    expect(await fails('gedit a')).toContain('use code, vim or nano')
    expect(await fails('PATH=/none; code a')).toBe('code: command not found; use vim or nano')
  })

  test('is completed by Tab, and is not installed in an exam', async () => {
    expect(await (await login()).type('cod\t/srv/lat\t', 500)).toMatch(/code.*latin/s)
    const root = new DirectoryInode()
    installConveniences(root, { ...lab.cluster.options, exam: true })
    expect(root.names()).toEqual([])
  })
})

test('a hint names the file of its line', async () => {
  const type = hintedTerminal(lab.cluster)
  const hintOf = async (line: string) => (await lab.settle(type(line, { cwd: '/srv/link' }))).hint
  await ok(String.raw`printf 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndatta: {}\n' > /srv/real/typo.yaml`)
  expect((await hintOf('kubectl apply -f typo.yaml')).place).toMatchObject({ line: 4, file: on('/srv/real/typo.yaml') })
  const { place } = await hintOf('kubectl apply -f - < typo.yaml')
  expect(place).toMatchObject({ path: '-', line: 4, file: undefined })
})

describe('the editor’s calls', () => {
  test('keep a file’s mode, owner, encoding and line endings', async () => {
    await ok(String.raw`cd /srv; printf '\xef\xbb\xbfa\r\n' > crlf; chmod 640 crlf; chown 1000:7 crlf`)
    await call('write', on('/srv/crlf', { text: 'a\né\n', base: await call('read', on('/srv/crlf')) }))
    expect(await ok('base64 /srv/crlf; stat -c "%a %u %g" /srv/crlf')).toBe(
      `${Buffer.from('\ufeffa\r\né\r\n').toString('base64')}\n640 1000 7`,
    )
  })

  test('create a file, and never overwrite a change or a deletion', async () => {
    const file = on("/srv/new dir/$(it's).yaml")
    expect(await call('read', file)).toBeNull()
    await call('write', { ...file, text: 'one', base: '' })
    await expect(call('write', { ...file, text: 'two', base: 'zero' })).rejects.toThrow('changed')
    expect(await call('read', file)).toBe('one')
    await ok('rm -r "/srv/new dir"')
    await expect(call('write', { ...file, text: 'two', base: 'one' })).rejects.toThrow('deleted')
    expect(await call('read', file)).toBeNull()
  })
})

describe('kubectl edit with code --wait', () => {
  const edit = 'KUBE_EDITOR="code --wait" kubectl edit deployment web\r'
  const limit = () => ok('kubectl get deployment web -o jsonpath={.spec.revisionHistoryLimit}')

  test('reopens a refused edit against the same live object, and applies the corrected one', async () => {
    const terminal = await login()
    await terminal.type(edit)
    const [first] = waits()
    expect(first).toMatchObject({ file: { isTemporary: true }, liveObject: await call('read', first.file) })
    await change('revisionHistoryLimit: 10', 'revisionHistoryLimit: -1')
    await endWait()
    expect(waits()).toEqual([{ id: first.id + 1, file: opened(terminal)[1][0].file, liveObject: first.liveObject }])
    await change('revisionHistoryLimit: -1', 'revisionHistoryLimit: 3')
    await endWait()
    expect([await limit(), waits()]).toEqual(['3', []])
  })

  test('changes nothing after Cancel, even if the file was saved', async () => {
    const [terminal, before] = [await login(), await limit()]
    await terminal.type(edit)
    await change(`revisionHistoryLimit: ${before}`, 'revisionHistoryLimit: 5')
    await endWait(true)
    expect(terminal.text).toContain('Edit cancelled, no changes made')
    expect(await limit()).toBe(before)
  })

  test.each(['Ctrl+C', 'a closed terminal'])('stops waiting after %s', async (how) => {
    const terminal = await login()
    expect(await terminal.type(edit.replace('KUBE_EDITOR', 'EDITOR'))).toMatch(/Save and return.*Ctrl\+Enter/)
    expect(waits()).toHaveLength(1)
    if (how === 'Ctrl+C') expect(await terminal.type('\x03')).toMatch(/# $/)
    else terminal.close()
    await lab.cluster.kernel.runFor(100)
    expect(waits()).toEqual([])
  })

  test('is followed by systemctl edit', async () => {
    await (await login()).type('EDITOR="code -w" systemctl edit kubelet\r')
    expect(waits()).toMatchObject([{ file: { isTemporary: true }, liveObject: undefined }])
    await change('', '[Service]\nEnvironment=A=1\n')
    await endWait()
    expect(await ok('cat /etc/systemd/system/kubelet.service.d/override.conf')).toContain('A=1')
  })
})

test('a replay without a window has the digest of a run with code and code --wait', async () => {
  const shared = lab
  lab = await bootedLab({ workers: 1 })
  const replay = createLab({ workers: 1 })
  onTestFinished(async () => {
    await Promise.all([lab.cluster.stop(), replay.cluster.stop()])
    lab = shared
  })
  const terminal = new TestTerminal(lab, { machine: 'controlplane', isInWindow: true, takesMarks: true })
  await terminal.type('code a.yaml\r')
  await call('read', { machine: 'worker-1', path: '/etc/kubernetes/kubelet.conf' })
  const text = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {count: one}\n'
  await call('write', on('/root/a.yaml', { text, base: '' }))
  await terminal.type('kubectl apply -f a.yaml; EDITOR="code -w" kubectl edit cm a; kubectl get cm a -o yaml\r')
  await change('count: one', 'count: two')
  await endWait()
  expect(terminal.text).toContain('count: two')

  const { kernel } = lab.cluster
  replayRun(replay.cluster, [...kernel.inputs.recorded])
  replay.cluster.boot()
  await replay.cluster.kernel.runFor(kernel.now() - replay.cluster.kernel.now())
  expect([replay.cluster.kernel.executed, replay.cluster.kernel.digest.value]).toEqual([
    kernel.executed,
    kernel.digest.value,
  ])
})
