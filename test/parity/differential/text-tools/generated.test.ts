import { expect, test } from 'vitest'
import { gnu, rounds, Simulation } from '../systems.ts'
import { compare, suites } from './compare.ts'

test.each(suites.filter(({ system }) => system !== gnu))('$system.name: $tool', async ({ system, commands }) => {
  const { different, noted } = await compare(system, commands(rounds(25)))
  expect(different).toEqual([])
  expect(noted.length).toBeLessThanOrEqual(rounds(3))
})

test.each([
  [String.raw`echo 'x {"a":1} y' | grep -oE '{.*}'`, '{"a":1}\n', "grep's handling of a leading {"],
  [String.raw`printf 'D\n1\n' | grep -iE '\d+'`, 'D\n', String.raw`grep -i's handling of \d`],
])("a pattern on which grep's two engines disagree runs with a note: %s", async (script, out, note) => {
  const simulation = new Simulation(gnu)
  expect(await simulation.run({ script })).toMatchObject({ status: 0, out })
  expect(simulation.notes).toEqual([note])
})
