import { expect, test } from 'vitest'
import { nodeHost } from '../../../kernel/host.node.ts'
import { Kernel } from '../../../kernel/kernel.ts'
import type { UserCommand } from '../../../node/runtime/processes/user-commands.ts'
import { CommandLog } from './command-log.ts'
import { Command } from './command.ts'

const services = '/api/v1/namespaces/default/services'
const deployments = '/apis/apps/v1/namespaces/default/deployments'

const newKernel = () => new Kernel({ host: nodeHost, seed: 1, epoch: 0 })

function newLog() {
  const kernel = newKernel()
  const send = (agent, request, attributes = {}) => {
    const [method, path] = request.split(' ')
    return kernel.trace.start(`${agent}@outside`, request, { user: true, method, path, ...attributes }, 0)
  }
  return { kernel, log: new CommandLog(kernel), send }
}

test.each([
  ['window', [`DELETE ${services}/web`], 'Delete services/web'],
  ['window', [`PATCH ${deployments}/web/scale`], 'Change deployments/web/scale'],
  ['window', [`POST ${services}`, `POST ${services}`], 'Create services'],
  ['window', [`POST ${services}`, `POST ${deployments}`, `POST ${deployments}`], 'Create services and more'],
  ['k9s', [`POST ${services}`, `POST ${deployments}`], 'k9s'],
])('the requests of %s, %j, are one story named "%s"', (agent, requests, title) => {
  const { log, send } = newLog()
  for (const request of requests) send(agent, request)
  expect(log.stories.list().map((each) => each.title)).toEqual([title])
})

test('a session has one mark, also among the requests of another, and a client without one has a mark for each write', () => {
  const { log, send } = newLog()
  for (const request of [`GET ${services}`, `POST ${services}`, `POST ${deployments}`])
    for (const session of ['a', 'b']) send('kubectl', request, { session, command: `kubectl ${session}` })
  for (const name of ['web', 'api']) send('window', `DELETE ${services}/${name}`)
  expect(log.marks.map(({ text }) => text)).toEqual([
    'kubectl a (services)',
    'kubectl b (services)',
    'window DELETE (services/web)',
    'window DELETE (services/api)',
  ])
})

test('a session stays one change after other stories have pushed out its story', () => {
  const { log, send } = newLog()
  const evict = () => send('kubectl', 'POST /api/v1/namespaces/default/pods/web/eviction', { session: 'drain' })
  evict()
  const drain = log.changes.list.at(-1)!
  for (let count = 0; count < 300; count++) log.stories.addOutside('connection', 0)
  expect(log.stories.get(drain.id)).toBeUndefined()
  evict()
  expect(log.changes.list.at(-1)).toBe(drain)
  expect(log.stories.get(drain.id)).toBe(drain)
})

test.each([
  ['kubeadm upgrade apply', [1]],
  ['kubectl exec web', [0, 1]],
])('after a request of %s, the changes have %j edits', (line, counts) => {
  const { kernel, log, send } = newLog()
  const run = { machine: 'a', argv: line.split(' '), cwd: '/', time: 0 }
  const tool = { id: '', span: kernel.trace.start('tool@a', 'tool', {}, 0) }
  kernel.trace.emit(0, { name: 'run-start', run, process: { ended: false }, tool } as never)
  send('kubectl', 'POST /api/v1/namespaces/default/pods/web/exec', { session: 's', commandId: tool.id })
  kernel.trace.emit(0, { name: 'file-edited', machine: 'a', edit: { path: '/etc/hosts' } } as never)
  expect(log.changes.list.map(({ edits }) => edits.length)).toEqual(counts)
})

test('a change that is no longer searched releases its effects, and takes no more', () => {
  const { log } = newLog()
  const first = log.injected('Power on a', undefined, undefined)
  first.writes.push({} as never)
  for (let count = 0; count < 200; count++) log.injected('Power on a', undefined, undefined)
  expect(log.changes.list[0]!.changeId).toBe(1)
  expect(first.writes).toEqual([])
  expect(log.changes.admits(first, 1)).toBe(false)
})

test.each([
  [1, true],
  [129, false],
  [130, false],
])('exit code %d is a failure: %s', (exitCode, failed) => {
  const command = new Command(newKernel(), { id: 1, start: 0, where: 'kubectl@a' }, 'kubectl get')
  expect(Object.assign(command, { start: { argv: ['kubectl'] }, exitCode }).failed).toBe(failed)
})

test('a branch leaves out the running commands that have only read', () => {
  const { kernel, log, send } = newLog()
  const start = (subcommand: string, request: string) => {
    const run = { machine: 'a', argv: ['kubectl', subcommand], cwd: '/', time: 0 }
    const tool: UserCommand = { span: kernel.trace.start('kubectl@a', 'kubectl', {}, 0) }
    kernel.trace.emit(0, { name: 'run-start', run, process: { ended: false }, tool } as never)
    send('kubectl', request, { session: subcommand, commandId: tool.id })
    return tool
  }
  start('get', `GET ${services}`).onExit!(0)
  start('delete', `DELETE ${services}/web`)
  start('scale', `GET ${deployments}/web`)
  log.stories.dropUnfinished()
  expect(log.stories.list().map(({ title }) => title)).toEqual(['kubectl delete', 'kubectl get'])
})
