/** What `orrery problems` offers works as it is printed, also where an object repeats a Secret's value. */
import { beforeAll, expect, test } from 'vitest'
import { listProblems } from '../../../main/cluster/lab-problems.ts'
import type { ProblemList } from '../../../main/explain/problems/problem-list.ts'
import { problemsText } from '../../../main/lab/problems/text.ts'
import { mask } from '../../../preload/contract/secret-values.ts'
import { leakIn } from '../../support/planted-secrets.ts'
import { TrialLab } from './mutants/trial-lab.ts'

const password = 'Zq7plumTrombone41'
const [right, wrong] = ['shop', 'shpo'].map((name) => `postgres://app:${password}@localhost/${name}`)
const script = `case $DSN in ""|${right.replace(password, '*')}) sleep 99999;; *) echo "error: cannot open $DSN"; exit 1;; esac`
const deployed = (setting: string): string => `k create secret generic db --from-literal=PASSWORD=${password}
  k create configmap address --from-literal=DSN=${right} --from-literal=OTHER=/shpo --save-config
  k create deployment api --image=busybox -- sh -c '${script}'
  k set env deployment/api ${setting}; k rollout status deployment/api; sleep 40`
const restart = 'k rollout restart deployment/api'

/** Each runs in the namespace of its name. */
const faults = {
  variable: `${deployed(`DSN=${right}`)}; k set env deployment/api DSN=${wrong}`,
  annotated: `${deployed(`DSN=${right}`)}; k set env deployment/api DSN=${wrong}; sleep 5; k annotate deployment/api owner=ann`,
  file: `${deployed('--from=configmap/address')}; k patch configmap address -p '{"data":{"DSN":"${wrong}"}}'; ${restart}`,
  hidden: `${deployed('--from=secret/db')}; k delete secret db; ${restart}`,
}
type Fault = keyof typeof faults

const lab = new TrialLab(1, false, 0)
const printed = new Map<string, { list: ProblemList; revealed: ProblemList }>()
const listed = (namespace: string, showSecrets = false): ProblemList =>
  listProblems(lab.cluster, { expectedDenials: [], namespace, showSecrets })!
const paste = async (text: string) => (await lab.each([text], (each) => lab.paste(each)))[0]!
const commandIn = (text: string): string => /^ +\$ ((?:.*&&\n)*.*)/m.exec(text)?.[1] ?? ''

beforeAll(async () => {
  await lab.boot()
  await lab.each(Object.entries(faults), ([name, fault]) =>
    lab.must(`kubectl create namespace ${name}; sleep 2; k() { kubectl -n ${name} "$@"; }\n${fault}\nsleep 60`),
  )
  for (const name of Object.keys(faults)) printed.set(name, { list: listed(name), revealed: listed(name, true) })
  return () => lab.close()
})

async function expectRepair(name: Fault, command: string): Promise<void> {
  expect(command).not.toContain(mask)
  expect(await paste(command)).toMatchObject({ exitCode: 0 })
  await lab.wait(60_000)
  expect(listed(name).problems).toEqual([])
}

test.each([
  ['variable', 'rollout undo'],
  ['annotated', 'sed'],
  ['file', 'sed'],
] as const)('the undo of a URL with a password (%s) needs no value, and uses %s', async (name, means) => {
  const command = commandIn(problemsText(printed.get(name)!.list))
  expect(command).toContain(means)
  expect(leakIn(command, password)).toBeUndefined()
  await expectRepair(name, command)
  const { output } = await paste(`kubectl -n ${name} get deployment/api configmap/address -o yaml`)
  expect(output).toContain('OTHER: /shpo')
  expect(output.includes('owner: ann')).toBe(name === 'annotated')
})

test('an undo that needs a value is withheld whole, and the flag that it names prints it', async () => {
  const { list, revealed } = printed.get('hidden')!
  expect(list.problems[0]!.fix).toMatchObject({ type: 'undo', commands: [] })
  for (const isVerbose of [false, true]) {
    expect(problemsText(list, { isVerbose })).toContain('--show-secrets')
    expect(commandIn(problemsText(list, { isVerbose }))).toBe('')
  }
  await expectRepair('hidden', commandIn(problemsText(revealed, { showSecrets: true })))
})

test('a step that fails stops the rest, and a long one hides the rest', async () => {
  const { list } = printed.get('file')!
  const [problem] = list.problems
  const textOf = (...commands: string[]): string =>
    problemsText({ ...list, problems: [{ ...problem!, fix: { ...problem!.fix, commands } }] })
  expect(await paste(commandIn(textOf('echo one', 'false', 'echo two')))).toMatchObject({
    exitCode: 1,
    output: 'one\n',
  })
  expect(textOf(`echo ${'long '.repeat(50)}`, 'echo two')).not.toContain('echo')
})
