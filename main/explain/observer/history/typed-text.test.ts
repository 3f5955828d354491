import { expect, test } from 'vitest'
import { typedText } from './typed-text.ts'

test.each([
  ['kubectl run web-$RANDOM --image=nginx', 'kubectl run web-123 --image=nginx'],
  ['kubectl get pods -n "${NS}" -l \'app=web\'', 'kubectl get pods -n shop -l app=web'],
  ['kubectl run web $do', 'kubectl run web --dry-run=client -o yaml'],
  ['kubectl scale deploy web --replicas=$((n + 1))', 'kubectl scale deploy web --replicas=4'],
  ['kubectl apply -f ~/web.yaml', 'kubectl apply -f /root/web.yaml'],
  ['kubectl apply -f web*.yaml', 'kubectl apply -f web-1.yaml'],
])('%s stays as typed', (line, words) => expect(typedText(line, words.split(' '))).toBe(line))

test.each([
  'PIN=hunter2; kubectl apply -f $FILE',
  'PIN=hunter2 kubectl apply -f $FILE',
  'echo hunter2 | kubectl apply -f $FILE | grep hunter2',
  'kubectl apply -f $FILE <<<hunter2',
  'kubectl apply -f $FILE <<EOF\npin: hunter2\nEOF',
  'kubectl get pods && kubectl apply \\\n  -f $FILE # hunter2',
])('of %j, only the command is shown', (line) =>
  expect(typedText(line, ['kubectl', 'apply', '-f', '-'])).toBe('kubectl apply -f $FILE'),
)

test.each([
  ['a substitution', 'kubectl label pod web sum=$(echo hunter2 | md5sum)', 'kubectl label pod web sum=6a0f'],
  ['a quoted substitution', 'kubectl label pod web "sum=`echo hunter2 | md5sum`"', 'kubectl label pod web sum=6a0f'],
  ['a default value', 'kubectl label pod web a=${A:-hunter2}', 'kubectl label pod web a=b'],
  ['a password without quotes', 'kubectl set env deploy/web PASSWORD=$ecret12', 'kubectl set env deploy/web PASSWORD='],
  ['a script’s command', './deploy.sh "hunter2"', 'kubectl get pods'],
  ['two commands that fit', 'kubectl get $A; kubectl get $B', 'kubectl get pods'],
])('%s has no typed text', (_, line, words) => expect(typedText(line, words.split(' '))).toBeUndefined())
