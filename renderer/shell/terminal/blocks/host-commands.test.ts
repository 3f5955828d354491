import { expect, test } from 'vitest'
import { commandAt } from './host-commands.ts'

const ran = (id, line, more = {}) => ({ id, line, lineId: id, machine: 'controlplane', title: 'kubectl', ...more })
const prompt = 'root@controlplane:~# '

test('matches equal lines to their runs, from the newest', () => {
  const commands = [ran('c', 'k get po'), ran('b', 'k run a'), ran('a', 'k get po')]
  const lines = [`${prompt}k get po`, 'k get po', `${prompt}k run a`, `${prompt}k get po`, 'NAME']
  expect(lines.map((_, at) => commandAt(lines.slice(at), commands)?.id)).toEqual(['a', undefined, 'b', 'c', undefined])
})

test('counts a line of several commands as one run, and takes a title from the user’s own shell', () => {
  const line = 'k run a; k get po'
  const commands = [ran('read', line, { lineId: 1 }), ran('write', line, { lineId: 1, notable: true })]
  expect(commandAt([prompt + line], commands)?.lineId).toBe(1)
  expect(commandAt([prompt + line, prompt + line], commands)).toBeUndefined()
  expect(commandAt(['~ % kubectl apply -f a.yaml'], [{ id: 'own', machine: '', title: 'kubectl apply' }])?.id).toBe(
    'own',
  )
})
