import { expect, test } from 'vitest'
import { isReadOnlyLine } from './read-only-line.ts'

test.each([
  'ls -l',
  'k get pods 2>&1 | grep "a|b"',
  'ssh node01 systemctl status kubelet',
  'kubectl exec web -- cat /a',
])('%s changes no file or process', (line) => expect(isReadOnlyLine(line)).toBe(true))

test.each([
  'ls; rm a',
  'kubectl get pods > a',
  "ssh node01 'rm a'",
  'kubectl exec web -- rm /a',
  'kubectl config use-context a',
  'nano a',
])('%s may change one', (line) => expect(isReadOnlyLine(line)).toBe(false))
