import { expect, test } from 'vitest'
import { mayRead } from './may-read.ts'

test.each([
  ['kubectl apply -f pod.yaml', true],
  ['k create --filename=./shop/pod.yaml', true],
  ['cat "pod.yaml"|kubectl apply -f -', true],
  ['kubectl apply -f .', true],
  ['kubectl apply -Rf shop/', true],
  ['kubectl apply -k ~/shop', true],
  ['kubectl apply -f *.yaml', true],
  ['helm install a ./shop', true],
  ['kubectl apply -f my-pod.yaml', false],
  ['kubectl apply -f other/', false],
  ['kubectl get pods -n shop', false],
  ['code pod.yaml', false],
  ['', false],
])('%j may read the file: %s', (line, reads) => expect(mayRead(line, '/root/shop/pod.yaml')).toBe(reads))
