import { expect, test } from 'vitest'
import { maskedArguments, maskedLine, maskedObject } from './secret-values.ts'

test.each([
  ['kubectl create secret generic a --from-literal=k=v=w', 'kubectl create secret generic a --from-literal=k=••••••'],
  ['kubectl get pods --token abc --password=x', 'kubectl get pods --token •••••• --password=••••••'],
  ['kubectl create configmap a --from-literal=k=v', 'kubectl create configmap a --from-literal=k=v'],
  ['k create secret generic a --from-litteral=k=v -n x', 'k create secret generic a --from-litteral=k=•••••• -n x'],
  ['k create secret generic a --literal k=v l=w', 'k create secret generic a --literal k=•••••• l=••••••'],
  ['k -n x creat secrte generic a -from-literal=v', 'k -n x creat secrte generic a -from-literal=••••••'],
  ['k create generic a --from-literal=dmFsdWU=', 'k create generic a --from-literal=••••••'],
  ['k create secret docker-registry a --docker-pass v', 'k create secret docker-registry a --docker-pass ••••••'],
  ['k get pods --tokn=a --pasword b --token -c', 'k get pods --tokn=•••••• --pasword •••••• --token ••••••'],
  ['k patch secret a -p {"stringData":{"path":1}}', 'k patch secret a -p {"stringData":{"path":"••••••"}}'],
  ['k patch -n x secrets/a --patch={"data":{"k":"v"}', 'k patch -n x secrets/a --patch=••••••'],
  ['k patch Secret a -p{"data":{"k":"v"}}', 'k patch Secret a -p{"data":{"k":"••••••"}}'],
  ['k patch secret a {"data":{"k":"v"}}', 'k patch secret a {"data":{"k":"••••••"}}'],
  ['k patch -f a.yaml --pach data:\n\tk:v', 'k patch -f a.yaml --pach ••••••'],
  [
    'k patch secret a --type=json -p=[{"op":"add","path":"/data","value":{"op":"v"}}]',
    'k patch secret a --type=json -p=[{"op":"add","path":"/data","value":{"op":"••••••"}}]',
  ],
])('masks %s', (line, masked) => {
  expect(maskedArguments(line.split(' ')).join(' ')).toBe(masked)
})

test.each([
  'k create secret generic --save-config a --from-file=k=f --type Opaque --dry-run=client -oyaml',
  'k create role r --resource secret --verb=get',
  'k create configmap secret --from-file=a',
  'k patch configmap secret -p {"data":{"k":"v"}}',
  'k patch secret a --patch-file p.yaml --as system:admin',
  'k get secret a -o jsonpath={.data.k}',
  'k logs secret -p',
  'kubeadm init --token-ttl=1h',
])('leaves %s', (line) => {
  expect(maskedArguments(line.split(' ')).join(' ')).toBe(line)
})

test('masks a quoted value whole', () => {
  expect(maskedLine(`k patch secret a -p '{"data": {"k": "one"}}'`)).toBe('k patch secret a -p ••••••')
  expect(maskedLine(`k create secret generic a --from-literal 'k=one two'`)).not.toMatch(/one|two/)
  expect(maskedLine(`k create secret generic a '--from-literal=k=one two' --token='b c'`)).not.toMatch(/one|two|b c|c'/)
})

test('says which of a Secret’s values changed, and leaves other kinds alone', () => {
  const secret = (data: object): object => ({ apiVersion: 'v1', kind: 'Secret', data })
  expect(maskedObject(secret({ a: '1', b: '2' }), secret({ a: '1', b: '3' }))).toEqual(
    secret({ a: '••••••', b: '•••••• (changed)' }),
  )
  const configMap = { apiVersion: 'v1', kind: 'ConfigMap', data: { a: '1' } }
  expect(maskedObject(configMap)).toBe(configMap)
})
