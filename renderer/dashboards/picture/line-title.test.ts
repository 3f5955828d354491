import { expect, test } from 'vitest'
import { lineTitle } from './line-title.ts'

function typed(title, failed = false) {
  const [program, ...subcommands] = title.split(' ')
  return { title, failed, notable: !title.includes('get'), invocation: { program, subcommands } }
}
const shown = (...line) => lineTitle(line).map(({ words, failed }) => `${words}${failed ? '!' : ''}`)

test('a line names its program once, and a repeated command once', () => {
  expect(shown(typed('kubectl create deployment'), typed('kubectl expose'))).toEqual(['kubectl create', 'expose'])
  expect(shown(typed('kubectl create secret'), typed('kubectl create job'))).toEqual(['kubectl create'])
  expect(shown(typed('kubectl apply'), typed('helm install'))).toEqual(['kubectl apply', 'helm install'])
})

test('a command that failed is always named', () => {
  expect(shown(typed('curl', true), typed('curl'))).toEqual(['curl!', 'curl'])
  const line = [typed('kubectl create'), typed('kubectl expose'), typed('kubectl scale', true)]
  expect(shown(...line)).toEqual(['kubectl create', 'scale!', '…'])
})

test('a read is named only if the line did nothing else', () => {
  expect(shown(typed('kubectl scale'), typed('kubectl get'))).toEqual(['kubectl scale'])
  expect(shown(typed('kubectl get'))).toEqual(['kubectl get'])
})

test('a fault keeps its whole title', () => {
  expect(shown({ title: 'Power off worker-1', failed: false })).toEqual(['Power off worker-1'])
})
