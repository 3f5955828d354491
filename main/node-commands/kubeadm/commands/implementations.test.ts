import { expect, test } from 'vitest'
import { flagsOf, namesIn, runnableCommands } from '../command-tree.ts'
import { implementationOf } from './implementations.ts'

const paths = runnableCommands.map((command) => command.split(' '))

test('an implementation names only flags that real kubeadm has', () => {
  const real = new Map()
  for (const path of paths) {
    const { implementation } = implementationOf(path) ?? {}
    const names = flagsOf(path, '1.36').map(({ name }) => name)
    if (implementation) real.set(implementation, [...(real.get(implementation) ?? []), ...names])
  }
  for (const [{ simulated = '', withoutEffect = '' }, names] of real)
    expect(names).toEqual(expect.arrayContaining(namesIn(`${simulated} ${withoutEffect}`)))
})

test('the refused commands are those that the manual lists', () => {
  const refused = paths.filter((path) => !implementationOf(path)).map((path) => path.slice(0, 2).join(' '))
  expect([...new Set(refused)]).toEqual([
    'alpha',
    'certs generate-csr',
    'completion',
    'config migrate',
    'config validate',
    'join phase',
    'reset phase',
  ])
})
