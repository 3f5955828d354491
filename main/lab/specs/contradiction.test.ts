import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeEach, expect, test, vi } from 'vitest'
import { parseServeFlags, UsageError, type ServeFlags } from '../flags.ts'
import { writeLabFile } from '../store/lab-file.ts'
import type { LabSpec } from './specs.ts'
import { withoutWorker, withWorker } from './workers.ts'

const home = mkdtempSync(join(tmpdir(), 'orrery-flags-'))
const folder = join(home, 'labs/x')
const files = {
  small: 'machines: [{ cpu: 1 }]\nseed: 5\ncloud: true\nipFamily: dual',
  large: 'machines: [{ cpu: 8 }]\nseed: 5\ncloud: true\nipFamily: dual',
  plain: 'nodes: 3',
  images: 'images: [{ name: menu, like: nginx }]',
  kind: 'kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\nnodes: [{ role: control-plane }, { role: worker }]',
}
for (const [name, text] of Object.entries(files)) writeFileSync(join(home, `${name}.yaml`), text)

beforeEach(() => {
  vi.stubEnv('ORRERY_HOME', home)
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder, { recursive: true })
})
afterAll(() => {
  vi.unstubAllEnvs()
  rmSync(home, { recursive: true })
})

function parse(line: string): Promise<ServeFlags> {
  const words = line.split(' ').filter(Boolean)
  const argv = words.map((word) => (word.endsWith('.yaml') ? join(home, word) : word))
  return parseServeFlags(['--lab=x', ...argv]) as Promise<ServeFlags>
}

async function create(line: string, change = (spec: LabSpec): LabSpec => spec): Promise<void> {
  writeLabFile(folder, { spec: change((await parse(line)).spec) })
}

test.each([
  ['', '--kubernetes-version 1.37', 'Kubernetes 1.37', 'Kubernetes 1.36'],
  ['--kubernetes-version 1.36.1', '--kubernetes-version 1.36.0', 'Kubernetes 1.36.0', 'Kubernetes 1.36.1'],
  ['', '--nodes 1', '1 worker', '3 workers'],
  ['', '--cloud', 'a cloud', 'no cloud'],
  ['', '--dual-stack', 'IPv4 and IPv6', 'only IPv4'],
  ['', '--container-runtime cri-o', 'cri-o', 'containerd'],
  ['--seed 7', '--seed 1', 'the seed 1', 'the seed 7'],
  ['', '--spec single', 'a single node', 'workers'],
  ['--spec single', '--spec standard', 'workers', 'a single node'],
  ['', '--spec ha', '3 control-plane nodes', '1 control-plane node'],
  ['--spec ha', '--spec bare', 'bare machines', 'a plain cluster'],
  ['--spec bare', '--spec empty', 'empty machines', 'bare machines'],
  ['--cloud', '--spec example', 'the example shop', 'a plain cluster'],
  ['--spec small.yaml', '--spec large.yaml', 'other machines', 'its own machines'],
  ['--spec plain.yaml', '--spec images.yaml', 'other images', 'its own images'],
  ['--cloud', '--spec plain.yaml', 'no cloud', 'a cloud'],
])('a lab of "%s" refuses %s', async (created, line, wanted, stored) => {
  await create(created)
  const [flag] = line.split(' ')
  const verb = flag === '--kubernetes-version' ? 'was created' : 'already exists'
  await expect(parse(line)).rejects.toEqual(
    new UsageError(
      `${flag} asks for ${wanted}, but lab "x" ${verb} with ${stored}. ` +
        `To open that lab, leave out ${flag}. To create another lab, add --lab with a new name.`,
    ),
  )
  await expect(parse(`${line} --ephemeral`)).resolves.toBeDefined()
})

test.each([
  ['', '--spec standard --nodes 3 --kubernetes-version 1.36 --container-runtime containerd --seed 1'],
  ['', '--spec plain.yaml'],
  ['--kubernetes-version 1.36.1', '--kubernetes-version v1.36'],
  ['--spec ha --nodes 5 --cloud --seed 7 --kubernetes-version 1.37', '--spec ha'],
  ['--spec ha --nodes 5 --cloud --seed 7 --kubernetes-version 1.37', '--cloud --nodes 5'],
  ['--nodes 0', '--spec single'],
  ['--spec small.yaml', '--dual-stack --nodes 1 --seed 5'],
])('a lab of "%s" accepts %s', async (created, line) => {
  await create(created)
  await expect(parse(line)).resolves.toMatchObject({ lab: 'x' })
})

test.each([
  ...['single', 'standard', 'ha', 'bare', 'empty', 'example'].map((name) => `--spec ${name}`),
  ...Object.keys(files).map((name) => `--spec ${name}.yaml`),
  '--spec small.yaml --seed 9 --container-runtime cri-o --kubernetes-version 1.35',
  '--nodes 2 --dual-stack --cloud --container-runtime cri-dockerd',
])('%s starts the lab that it created, also after workers were added', async (line) => {
  await create(line)
  await create(line, (spec) => withWorker(withWorker(spec)))
  await expect(parse(line)).resolves.toMatchObject({ lab: 'x' })
})

test('--nodes may give the first or the present number of workers, and no other', async () => {
  await create('--nodes 3', (spec) => withoutWorker(withoutWorker(spec, 'worker-1'), 'worker-2'))
  await parse('--nodes 3')
  await parse('--nodes 1')
  await expect(parse('--nodes 2')).rejects.toThrow('already exists with 1 worker.')
})

test("a damaged lab is left to the lab's start, which reports it", async () => {
  writeFileSync(join(folder, 'lab.json'), '{')
  await expect(parse('--cloud')).resolves.toMatchObject({ lab: 'x' })
})
