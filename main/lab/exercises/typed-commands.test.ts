import { expect, test } from 'vitest'
import { repairCommand, typedScript, whyNotRepeatable } from './typed-commands.ts'

const typed = (text: string, exitCode = 0) =>
  repairCommand({ text, machine: 'controlplane', startedAt: 0, exitCode, output: '', startedProcess: true })?.text

test.each([
  'kubectl get pods -A | grep -v Running',
  'k -n shop describe svc web 2>&1 | less',
  'kubectl --namespace=shop logs deploy/web',
  "kubectl exec client -- sh -c 'curl web; echo > /dev/stderr'",
  'ssh node01',
  'curl -s 10.96.0.1 > /dev/null',
])('%s is no part of a solution', (text) => expect(typed(text)).toBeUndefined())

test.each([
  'kubectl -n shop rollout undo deploy/web',
  'kubectl get svc web -o yaml | sed s/81/80/ | kubectl apply -f -',
  'kubectl -n top delete pod get',
  'echo a >> /etc/hosts',
  "ssh node01 'systemctl start kubelet'",
])('%s is part of a solution, unless it fails', (text) => {
  expect([typed(text), typed(text, 1)]).toEqual([text, undefined])
})

test('a script has no alias, and reaches other nodes by ssh', () => {
  const commands = [
    { text: 'systemctl start kubelet', machine: 'node01' },
    { text: typed('k uncordon node01')!, machine: 'controlplane' },
  ]
  expect(typedScript(commands, 'controlplane')).toBe("ssh node01 'systemctl start kubelet'\nkubectl uncordon node01")
})

test.each([
  ['kubectl -n shop edit svc web', true],
  ['vim /etc/hosts', true],
  ['kubectl delete pod web-5d4-abcde', true],
  ['kubectl create rolebinding b --clusterrole=edit --user=a', false],
])('%s cannot be repeated: %s', (text, isRefused) => {
  expect(whyNotRepeatable([{ text, machine: '' }], ['web-5d4-abcde']) !== undefined).toBe(isRefused)
})
