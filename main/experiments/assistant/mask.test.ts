import { expect, test } from 'vitest'
import { mask, writtenSecrets } from '../../../preload/contract/secret-values.ts'
import { withoutCredentials } from './mask.ts'

// Only what stands between « and » is masked.
test.each([
  'kubectl create secret generic a --from-literal=n=«1» --from-literal=u=«c» --dry-run=client; kubectl scale rs a --replicas=10',
  'kubectl create secret generic a --from-literal=a=«b» || kubectl get pods -l app=web',
  'kubectl create secret generic a --from-literal=a=«b» -o yaml|kubectl apply -f a.yaml',
  `sh -c 'kubectl create secret generic a --from-literal=pin=«42»; ls'`,
  `ssh a "kubectl create secret generic a --from-literal=pin=«42» --from-literal=password=«x»"`,
  `kubectl patch deployment mysql -p '{"spec":{}}'`,
  'kubectl exec db -- mysql -p«abc»',
  'kubectl apply -f - <<EOF\napiVersion: v1\nkind: Secret\nstringData:\n  a: «v»\n  b: "«42»"\nEOF\nkubectl get pods -l a=b',
  `echo '{"kind":"Secret","stringData":{"a":"«42»"},"metadata":{"name":"db"}}' | kubectl apply -f -`,
])('%s', (line) => {
  expect(withoutCredentials(line.replace(/[«»]/g, '')).shown).toBe(line.replace(/«.*?»/g, mask))
})

test('a quoted value may hold a separator', () => {
  expect(withoutCredentials(`kubectl create secret generic a --from-literal=p='4; 2|7'`).shown).not.toMatch(/\d/)
})

test('what follows a Secret’s data is no value', () => {
  const printed = `data:
  pin: NDI=
kind: Secret
metadata:
  annotations:
    kubectl.kubernetes.io/last-applied-configuration: |
      {"kind":"Secret","stringData":{"pin":"42"},"metadata":{"name":"db"}}
  creationTimestamp: "2027-01-02T10:00:00Z"`
  expect(writtenSecrets(printed).filter(Boolean)).toEqual(['NDI=', '42'])
})
