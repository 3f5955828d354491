import { expect, test } from 'vitest'
import { Declaration } from './declaration.ts'

test.each(['', 'deployment', 'deployment a/b/c', 'deployment/web shop', 'rights ada', 'rights user/ada shop get'])(
  'refuses the entry "%s"',
  (entry) => expect(() => new Declaration([entry])).toThrow(`"${entry}" must be`),
)

test('an entry matches kinds in any case, lists of names, and whole keys', () => {
  const declaration = new Declaration(['deployment a,b/web,db-* requests.cpu *Probe', 'Node n.1'])
  const fieldsOf = (kind, namespace, name) => declaration.fieldsOf({ kind, namespace, name })
  expect(fieldsOf('Node', '', 'n.1')).toBe('all')
  expect(fieldsOf('Node', '', 'nx1')).toBeUndefined()
  expect(fieldsOf('Deployment', 'c', 'web')).toBeUndefined()
  expect(fieldsOf('Deployment', 'a', 'web-2')).toBeUndefined()
  const allows = (path) => fieldsOf('Deployment', 'b', 'db-1').some((field) => field.test(path))
  expect(['x.requests.cpu', 'x.livenessProbe.httpGet', 'x.requests.cpus', 'x.limits.cpu'].map(allows)).toEqual([
    true,
    true,
    false,
    false,
  ])
})

test('a subject gains only the rights that one entry lists', () => {
  const declaration = new Declaration(['rights user/ada shop get,list pods', 'rights group/ops'])
  const right = { namespace: 'shop', verb: 'get', resource: 'pods' }
  expect(declaration.mayGain('user/ada', right)).toBe(true)
  for (const change of [{ namespace: '' }, { verb: '*' }, { resource: '*' }, { resource: 'pods/exec' }])
    expect(declaration.mayGain('user/ada', { ...right, ...change })).toBe(false)
  expect([declaration.names('group/ops'), declaration.mayGain('group/ops', right)]).toEqual([true, false])
})
