import { expect, test } from 'vitest'
import { parseCheckOutput } from './check-lines.ts'

const shown = (sentence) => parseCheckOutput(0, `not ok - a # found: ${sentence}\n`).checks[0].found

test.each([
  ['container log is not valid for pod web-1 out of: app.', 'Pod web-1 has no container log.'],
  [
    'Error from server (Forbidden): forbidden: User "kubernetes-admin" cannot get path "/readyz".',
    'The API server does not authorize kubernetes-admin.',
  ],
  [
    'Error from server (InternalError): Internal error occurred: connection error: desc = "transport: Error while dialing: dial tcp 127.0.0.1:2379: connect: connection refused".',
    'The API server cannot reach etcd.',
  ],
  [
    'Error from server: Get "https://192.168.64.11:10250/containerLogs/a/b/c": dial tcp 192.168.64.11:10250: connect: connection refused.',
    'The kubelet at 192.168.64.11 does not answer the API server.',
  ],
  [
    'Error from server (Forbidden): error when creating "STDIN": pods "a" is forbidden: violates PodSecurity "restricted:latest": allowPrivilegeEscalation != false.',
    'The API server refuses the pod under the Pod Security level restricted:latest.',
  ],
  [
    'level=fatal msg="validate service connection: validate CRI v1 runtime API for endpoint \\"unix:///run/crio/crio.sock\\": rpc error: code = Unavailable".',
    'No container runtime answers crictl at unix:///run/crio/crio.sock.',
  ],
  ['no such object: badge:2.', 'There is no image or container badge:2.'],
  ["sh: 1: cd: can't cd to /etc/site.", 'There is no directory /etc/site.'],
])('the error %s is put in plain words', (error, sentence) => {
  expect(shown(` # error: ${error}`)).toBe(sentence)
})

test.each(['The check got this error: out of paper.', 'release: not found.'])('"%s" stays as it is', (sentence) => {
  expect(shown(sentence)).toBe(sentence)
})
